/** The values that name the log of one replica, in any protocol that keeps a log. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { type LoggedSlot, readLog } from '../../../../core/sim/replica-logs.ts';
import { readEntries } from '../../../../session/board/reading.ts';
import { createBoardSource } from '../../../../session/board/source.ts';
import { monitorAt } from '../../../../session/verdicts/verdicts-at.ts';
import { graphAt } from './graph.ts';
import { type EventRange, frameAt, type ValuePhrase } from './reading.ts';

/** A value names this many of a log's last entries. */
const MAX_ENTRIES = 50;

export const logValues: readonly ValuePhrase[] = [
  {
    form: 'log of <replica>',
    example: 'log of R1',
    needs: ['a log'],
    means:
      `its last ${MAX_ENTRIES} entries, without empty blocks: "A, no-op, B"; ` +
      'in Raft "A (term 1), B (term 3)". ' +
      'Undecided entries count if the board shows logs. Under a graph, these are the letters shown there.',
    read: ({ replica }, at) => entryNames(at, replica).join(', ') || null,
  },
  {
    form: '(?:views|terms|rounds|epochs|ballots) in the log of <replica>',
    example: 'terms in the log of R1',
    needs: ['a log', 'views'],
    means: 'the term of each entry: "1, 1, 3"; also `views`, `rounds`, `epochs` or `ballots`',
    read: ({ replica }, at) =>
      logAt(at, replica)
        .map(({ view }) => view ?? '?')
        .join(', ') || null,
  },
  {
    form: '(?:view|term|round|epoch|ballot) of slot <number> at <replica>',
    example: 'term of slot 1 at R1',
    needs: ['a log', 'views'],
    means: 'the term of one entry of that log; also `view`, `round`, `epoch` or `ballot`',
    read: ({ number, replica }, at) => logAt(at, replica).find(({ slot }) => slot === number)?.view ?? null,
  },
];

function entryNames(at: EventRange, replica: ReplicaId): readonly string[] {
  const { board, viewWord = 'view' } = at.run.assembly.manifest;
  if (board?.kind === 'graph')
    return graphAt(at, replica).rows[0]?.log.flatMap(({ letter }) => letter ?? []) ?? [];
  return logAt(at, replica).map(({ digest, view }) => {
    const name = digest === null ? 'no-op' : (at.run.recording.log.values.letterAt(digest, at.to) ?? '?');
    return board?.entriesKeepViews ? `${name} (${viewWord} ${view})` : name;
  });
}

function logAt(at: EventRange, replica: ReplicaId): readonly LoggedSlot[] {
  const { run, to } = at;
  const holder = createBoardSource(run, frameAt(at)).holders[replica];
  const stored = holder?.held ? readEntries(run.assembly.manifest, holder.held.protocol, holder.ctx) : [];
  return readLog(monitorAt(run, to).world, replica, stored, MAX_ENTRIES);
}
