/** What the sequencer and the watcher know, made from the batches on a main ledger. */
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import type { Trie } from '../../../../core/ledger/trie/trie.ts';
import { readPayload } from '../execution/payload.ts';
import type { LocalLedger } from './local-ledger.ts';
import { people } from './people.ts';
import { nextBatch } from './runs.ts';
import type { Participants } from './scripts.ts';

export function firstParticipants([program]: LocalLedger['programs']): Participants {
  const actor = (account: number) => ({ account, program, runs: [] });
  return { poster: actor(people.sequencer), watcher: actor(people.watcher), isWatched: true };
}

/**
 * After a batch that the main ledger has accepted. The watcher executes it with the current program. If the
 * posted root is another one, the sequencer has used the outdated program.
 * @param before the main ledger without the batch
 */
export function participantsAfter(
  participants: Participants,
  programs: LocalLedger['programs'],
  before: Trie,
  row: OperationRow,
): Participants {
  const entries = readPayload(String(row['data']));
  if (entries === null) return participants;
  const [current, outdated] = programs;
  const runWith = (program: typeof current) =>
    nextBatch({ ...participants.poster, program }, before, entries, BigInt(String(row['messages']))).run;
  const truth = runWith(current);
  const isTrue = truth.states.at(-1)?.hash === row['root'];
  const run = isTrue ? truth : runWith(outdated);
  return {
    ...participants,
    poster: {
      ...participants.poster,
      program: isTrue ? current : outdated,
      runs: [...participants.poster.runs, run],
    },
    watcher: { ...participants.watcher, runs: [...participants.watcher.runs, truth] },
  };
}
