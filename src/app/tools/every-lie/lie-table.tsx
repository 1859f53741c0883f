/** The table of every proposal that a liar could send, grouped by outcome, in the place of the ring. */
import { VenetianMask } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import {
  countFewestHearers,
  groupLies,
  isLateForFewHearers,
  type LieGroup,
} from '../../../session/every-lie/model/groups.ts';
import { listLies } from '../../../session/every-lie/model/lies.ts';
import {
  describeGroup,
  explainCount,
  nameGroup,
  summariseLies,
  tableNotes,
} from '../../../session/every-lie/text/table.ts';
import { listLiars } from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { LiarChoice, OptionId } from '../../../session/frames/liar-choice.ts';
import { BackToStage } from '../../parts/back-to-stage.tsx';
import { restoreFocus } from '../../parts/skip-to-stage.tsx';
import { withChips } from '../../parts/value-chip.tsx';
import { nameOptions } from '../../stage/liar-choice/options.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { LieTile } from './lie-tile.tsx';
import { selectVariedChoice } from './offer.ts';
import { useTriedLies } from './use-tried-lies.ts';
import './every-lie.css';

export function LieTable(): ReactNode {
  const choice = useUi(selectVariedChoice);
  const frame = useUi((state) => state.frame);
  const { coverStage } = useActions();
  useEffect(() => {
    if (choice === null) coverStage(null);
  }, [choice, coverStage]);
  useEffect(() => restoreFocus, []);
  return choice && frame && <Table choice={choice} frame={frame} />;
}

interface TableProps {
  readonly choice: LiarChoice;
  readonly frame: Frame;
}

function Table({ choice, frame }: TableProps): ReactNode {
  const named = useNamed();
  const seed = useUi(({ info }) => info?.seed ?? 0);
  const { answers, isSample } = useMemo(() => listLies(choice, seed), [choice, seed]);
  const letters = useMemo(() => findLetters(choice, frame), [choice, frame]);
  const { tried, problem } = useTriedLies(frame.cursor, answers);
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that has opened the table, or has added a liar, is gone now.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new table takes the focus.
  useEffect(() => heading.current?.focus(), [choice.receivers.length]);

  const isDone = problem === null && tried.length === answers.length;
  const groups = groupLies(tried).filter(({ lies }) => isDone || lies.length > 0);
  const needed = isDone ? countFewestHearers(tried, letters) : null;
  const hasFork = tried.some(({ winners }) => winners.length > 1);
  const count = needed === null ? null : explainCount(needed, choice.receivers.length, hasFork);
  const explainsLate = count !== null && isLateForFewHearers(groups, needed ?? 0);
  const reason = explainsLate ? `${count} ${tableNotes.late}` : count;
  const pending = problem === null ? `Trying ${answers.length} proposals of R${choice.liar}…` : `${problem}.`;
  return (
    <section className="lie-table flex-column flex-fill" aria-label="Every lie">
      <div className="lie-head">
        <h2 ref={heading} tabIndex={-1} aria-live="polite">
          {named(isDone ? summariseLies(choice, groups, isSample) : pending)}
        </h2>
        <BackToStage />
      </div>
      <div className="lie-groups" aria-busy={!isDone && problem === null}>
        <p className="lie-reason">
          {isDone && `${isSample ? tableNotes.sample : (reason ?? '')} ${tableNotes.tiles}`}
          {!isDone && problem === null && (
            <progress aria-label="Lies tried" value={tried.length} max={answers.length} />
          )}
        </p>
        {groups.map((group) => (
          <Group key={`${group.kind} ${group.value}`} group={group} letters={letters}>
            <AddLiarButton choice={choice} frame={frame} />
          </Group>
        ))}
        {problem === null && <p className="lie-limits">{tableNotes.noProof}</p>}
      </div>
    </section>
  );
}

function findLetters(choice: LiarChoice, frame: Frame): ReadonlyMap<OptionId, string | null> {
  return new Map(
    nameOptions(choice, frame).map(({ id, isSilent, letter, name }) => [
      id,
      isSilent ? null : (letter ?? name),
    ]),
  );
}

interface GroupProps {
  readonly group: LieGroup;
  readonly letters: ReadonlyMap<OptionId, string | null>;
  /** Stands in the place of the tiles if there are none. */
  readonly children: ReactNode;
}

function Group({ group, letters, children }: GroupProps): ReactNode {
  const { kind, lies } = group;
  return (
    <div className="lie-group" data-kind={kind} data-empty={lies.length === 0 || undefined}>
      <div>
        <h3>{withChips(nameGroup(group))}</h3>
        <p>{describeGroup(group)}</p>
      </div>
      <div className="lie-tiles">
        {lies.map((lie) => (
          <LieTile
            key={Object.values(lie.answer.hears).join()}
            lie={lie}
            letters={letters}
            showsDecision={kind !== 'decided'}
          />
        ))}
        {lies.length === 0 && children}
      </div>
    </div>
  );
}

/** A fork needs two honest replicas, so they are never taken. */
function AddLiarButton({ choice: { liar, receivers }, frame }: TableProps): ReactNode {
  const { addLiar } = useActions();
  const running = receivers.filter(({ replica }) => frame.replicas[replica]?.status !== 'crashed');
  const [added] = running;
  if (added === undefined || running.length < 3) return null;
  return (
    <Button onClick={() => void addLiar(liar, added.replica)}>
      <VenetianMask size={16} /> {listLiars(frame).length === 1 ? 'Add a second liar' : 'Add another liar'}
    </Button>
  );
}
