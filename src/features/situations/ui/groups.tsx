/** Draws the two groups of an argument as the sandbox draws two quorums, with the user's names. */
import { type ReactNode, useRef } from 'react';
import { drawQuorums } from '../../../app/stage/reason/quorums.tsx';
import { useTextSpacing } from '../../../app/widgets/text-spacing.ts';
import { useSize } from '../../../app/widgets/use-size.ts';
import { joinWithAnd, sentenceCase } from '../../../core/text/names.ts';
import type { QuorumGroup, TwoQuorums } from '../../../session/frames/reason.ts';
import { markValue } from '../../../session/narration/text/values.ts';
import { nameOfRow } from '../model/cells.ts';
import type { RowGroup, Situation, SituationForm } from '../model/situation.ts';
import { colourOfName, listValues } from './edits.ts';
import '../../../app/stage/reason/reason.css';

/** Keeps the outlines inside the picture. */
const MARGIN = 2;
/** A wider box enlarges the drawing. */
const USUAL_WIDTH = 440;

export interface TableProps {
  readonly form: SituationForm;
  readonly situation: Situation;
}

interface GroupsProps extends TableProps {
  readonly groups: readonly [RowGroup, RowGroup];
  /** The liars of this answer, besides those of the table. */
  readonly liars: readonly number[] | undefined;
}

export function Groups({ form, situation, groups, liars = [] }: GroupsProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  // The widths of words depend on the spacing.
  useTextSpacing();
  const [first, second] = groups;
  const members = [...new Set([...first.rows, ...second.rows])];
  const quorums: TwoQuorums = {
    form: 'quorums',
    first: toQuorumGroup(first),
    second: toQuorumGroup(second),
    shared: first.rows.filter((row) => second.rows.includes(row)),
    liars: members.filter((row) => liars.includes(row) || (form.hasLiars && situation.rows[row]?.[0])),
  };
  const values = listValues(form, situation);
  const scale = Math.max(1, width / USUAL_WIDTH);
  const drawing =
    width > 0 &&
    members.length > 0 &&
    drawQuorums(quorums, {
      width: width / scale - 2 * MARGIN,
      density: 'flat',
      names: Object.fromEntries(groups.flatMap(({ value }) => (value ? [[value, value]] : []))),
      colourOf: (name) => colourOfName(values, name) ?? 'neutral',
      nameOfReplica: (row) => nameOfRow(situation, row),
    });
  return (
    <div className="situation-groups" ref={box}>
      {drawing && (
        <svg
          className="reason-bubble"
          role="img"
          aria-label={describeGroups(situation, groups, quorums)}
          width={(drawing.width + 2 * MARGIN) * scale}
          viewBox={`${-MARGIN} ${-MARGIN} ${drawing.width + 2 * MARGIN} ${drawing.height + 2 * MARGIN}`}
        >
          {drawing.node}
        </svg>
      )}
    </div>
  );
}

/** A value that the label names becomes a chip in its place. */
function toQuorumGroup({ label, value, rows }: RowGroup): QuorumGroup {
  const words = label.split(' ');
  const at = words.lastIndexOf(value ?? '');
  const marked = value && at >= 0 ? words.with(at, markValue(value)).join(' ') : label;
  return { label: marked, members: rows, ...(value && { value }) };
}

function describeGroups(
  situation: Situation,
  groups: readonly RowGroup[],
  { shared, liars }: TwoQuorums,
): string {
  const lists = [...groups, { label: 'In both', rows: shared }];
  if (liars.length > 0) lists.push({ label: 'Lying', rows: liars });
  const sentences = lists.map(({ label, rows }) => {
    const names = joinWithAnd(rows.map((row) => nameOfRow(situation, row)));
    return `${sentenceCase(label)}: ${names || 'nobody'}.`;
  });
  return sentences.join(' ');
}
