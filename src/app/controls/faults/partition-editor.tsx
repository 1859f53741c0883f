/**
 * Sorts replicas into groups by letter; replicas in one group can communicate. The Partition button applies
 * the groups.
 */

import { useState } from 'react';
import type { Frame } from '../../../session/frames/frame.ts';
import { endpointName } from '../../format/names.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import type { ControlId } from '../../store/state/state.ts';
import { Button } from '../../widgets/button.tsx';
import { Sides } from '../../widgets/fields/sides.tsx';
import { useNamed } from '../../widgets/names.ts';
import { currentGroups, groupNumbers, partitionCommand } from './links.ts';
import '../../widgets/controls.css';

interface PartitionEditorProps {
  readonly frame: Frame;
  readonly control: ControlId;
}

const letters = ['A', 'B', 'C', 'D'] as const;

export function PartitionEditor({ frame, control }: PartitionEditorProps) {
  const named = useNamed();
  const { applyFault } = useActions();
  const [numbers, setNumbers] = useState(() => startingGroups(frame));
  const command = partitionCommand(numbers);
  const apply = async (heal: boolean) => {
    await applyFault({ commands: [heal ? { do: 'heal' } : command] }, control);
  };
  const cut = frame.groups.length > 0;
  return (
    <div className="stack">
      <Sides
        replicas={frame.replicas.map(({ id }) => id)}
        sides={letters.slice(0, frame.replicas.length)}
        sideOf={(id) => letters[numbers[id] ?? 0] ?? 'A'}
        onPut={(id, side) => setNumbers(numbers.with(id, letters.indexOf(side)))}
      />
      <p className="hint">{named(groupSentence(numbers))}</p>
      <div className="ctl-row">
        <Button
          look="primary"
          aria-disabled={command.do === 'heal'}
          onClick={() => command.do !== 'heal' && void apply(false)}
        >
          Partition
        </Button>
        <Button aria-disabled={!cut} onClick={() => cut && void apply(true)}>
          Heal
        </Button>
      </div>
    </div>
  );
}

/** The current groups, or two halves if there is no partition. */
function startingGroups(frame: Frame): number[] {
  const count = frame.replicas.length;
  if (frame.groups.length > 0)
    return groupNumbers(currentGroups(frame), count).map((group) => Math.min(group, 3));
  return frame.replicas.map((_, id) => (id < Math.ceil(count / 2) ? 0 : 1));
}

/** "A: R0, R1 · B: R2" */
function groupSentence(numbers: readonly number[]): string {
  const parts = letters.map((letter, group) => {
    const members = numbers.flatMap((number, id) => (number === group ? [endpointName(id)] : []));
    return members.length === 0 ? '' : `${letter}: ${members.join(', ')}`;
  });
  const used = parts.filter((part) => part !== '');
  return used.length < 2 ? 'All replicas are in one group, so no link would be cut.' : used.join(' · ');
}
