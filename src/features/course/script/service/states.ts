/** The claims about one moment. Most read the frame and the board, and so agree with the picture. */

import { valueName } from '../../../../session/board/cells.ts';
import { listChoices } from '../../../../session/board/chosen.ts';
import { createBoardSource } from '../../../../session/board/source.ts';
import { monitorAt } from '../../../../session/verdicts/verdicts-at.ts';
import { expectedError, requireOneOf } from '../model/mistake.ts';
import { blockStates, blocksAt } from './blocks.ts';
import { graphStates } from './graph.ts';
import { gstStates } from './gst.ts';
import { inputStates } from './inputs.ts';
import { networkStates } from './network.ts';
import { hasPaid } from './payments.ts';
import { boardAt, cellsAt, frameAt, glyphAt, msAt, type StatePhrase } from './reading.ts';

export const states: readonly StatePhrase[] = [
  {
    form: '<replica> leads',
    example: 'R0 leads',
    needs: ['a leader'],
    means: 'it is up, and takes itself for the leader',
    holds: ({ replica }, at) => {
      const glyph = glyphAt(at, replica);
      return glyph?.change === null && glyph.leaders.includes(replica);
    },
  },
  {
    form: '<replica> is up',
    example: 'R0 is up',
    means: 'it has neither crashed nor paused',
    holds: ({ replica }, at) => frameAt(at).replicas[replica]?.status === 'up',
  },
  {
    form: '<replica> is down',
    example: 'R3 is down',
    means: 'it has crashed',
    holds: ({ replica }, at) => frameAt(at).replicas[replica]?.status === 'crashed',
  },
  {
    form: '<replica> lies',
    example: 'R0 lies',
    means: 'it is not honest',
    holds: ({ replica }, at) => frameAt(at).replicas[replica]?.behaviour !== 'honest',
  },
  {
    form: '<replica> is convicted',
    example: 'R0 is convicted',
    means: 'honest replicas hold signed proof that it lied',
    holds: ({ replica }, { run, to }) =>
      monitorAt(run, to)
        .accusations()
        .some((accusation) => accusation.replica === replica),
  },
  {
    form: '<replica> differs',
    example: 'R2 differs',
    means: 'the board marks its state hash as different',
    holds: ({ replica }, at) =>
      (boardAt(at)?.rows.find(({ replicas }) => replicas.includes(replica))?.end?.differs ?? 'no') !== 'no',
  },
  {
    form: '<replica> has executed slot <number>',
    example: 'R1 has executed slot 1',
    means: 'and is up',
    holds: ({ replica, number }, at) => (glyphAt(at, replica)?.executedSlot ?? -1) >= number,
  },
  hasPaid,
  {
    form: '<replica> holds <letter>[ in slot <number>]',
    example: 'R1 holds A in slot 1',
    needs: ['cells on its board'],
    means: 'its row of the board has this value, also on disk; the slot is optional',
    holds: ({ replica, letter, number }, at) =>
      cellsAt(at, replica).some((cell) => cell.letter === letter && cell.slot === (number || cell.slot)),
  },
  {
    form: '<letter> is chosen in slot <number>',
    example: 'A is chosen in slot 1',
    means: 'a quorum has accepted it in one ballot, whether or not a replica knows that',
    holds: ({ letter, number }, at) => {
      const { id, board } = at.run.assembly.manifest;
      if (!board?.chosenBy) throw expectedError('a protocol whose board says what is chosen', id);
      const source = createBoardSource(at.run, frameAt(at));
      return listChoices(source).some((camp) => camp.slot === number && valueName(source, camp) === letter);
    },
  },
  {
    form: '<replica> is locked[ on <letter>]',
    example: 'R1 is locked on A',
    needs: ['locks'],
    means: 'the value is optional',
    holds: ({ replica, letter }, at) =>
      [
        ...cellsAt(at, replica).filter(({ isLock }) => isLock),
        ...blocksAt(at).filter(({ lockOf }) => lockOf?.includes(replica)),
      ].some((lock) => lock.letter === (letter || lock.letter)),
  },
  {
    form: '<replica> is <word> in slot <number>',
    example: 'R1 is prepared in slot 1',
    means: 'an open slot is in exactly this phase',
    holds: ({ replica, word, number }, at) =>
      glyphAt(at, replica)?.slots.some(({ slot, phase }) => slot === number && phase === word) ?? false,
  },
  {
    form: '<replica> is in (?:view|term|round|epoch) <number>',
    example: 'R1 is in view 1',
    needs: ['views'],
    means: 'and is not changing it; also `term`, `round` or `epoch`',
    holds: ({ replica, number }, at) => {
      const glyph = glyphAt(at, replica);
      return glyph?.change === null && glyph.view === number;
    },
  },
  ...blockStates,
  ...graphStates,
  ...inputStates,
  ...gstStates,
  ...networkStates,
  {
    form: '(?:<client>|a client) waits',
    example: 'c0 waits',
    means: 'its request has no answer yet; also `a client`',
    holds: ({ client }, at) =>
      frameAt(at).clients.some(({ id, request }) => id === (client || id) && request?.state === 'waiting'),
  },
  {
    form: '<client> believes <word>',
    example: 'c0 believes "paid"',
    means: 'its last request has this answer: `paid` or `refused`',
    holds: ({ client, word }, at) => {
      const state = requireOneOf('an answer', ['paid', 'refused'], word) === 'paid' ? 'accepted' : 'rejected';
      return frameAt(at).clients.some(({ id, request }) => id === client && request?.state === state);
    },
  },
  {
    form: 'a promise is broken',
    example: 'a promise is broken',
    means: 'the picture shows a violated verdict',
    holds: (_, at) => frameAt(at).broken !== undefined,
  },
  {
    form: '<word> is broken',
    example: 'agreement is broken',
    means: 'this [verdict](verdicts.md) is violated',
    holds: ({ word }, { run, to }) => {
      // The newest monitor is at hand, and serves while it has seen no violation.
      const newest = monitorAt(run, run.length);
      const verdicts = (newest.firstViolation() === null ? newest : monitorAt(run, to)).verdicts();
      const properties = verdicts.map(({ property }) => property);
      return (
        verdicts[properties.indexOf(requireOneOf('a verdict', properties, word))]?.verdict === 'violated'
      );
    },
  },
  {
    form: '<number> ms pass',
    example: '300 ms pass',
    means: 'this much simulated time has passed, with all its events',
    holds: ({ number }, { run, from, to, now, began }) => {
      const due = (began === undefined ? msAt(run, from) : began / 1000) + number;
      if (now !== undefined) return now >= Math.round(due * 1000);
      return to === run.length ? run.ended !== null : msAt(run, to + 1) > due;
    },
  },
  {
    form: 'all is done',
    example: 'all is done',
    means: 'no client waits, and only routine messages are on their way',
    holds: (_, at) => {
      const { clients, inFlight } = frameAt(at);
      return (
        clients.every(({ request }) => request?.state !== 'waiting') && inFlight.every(({ idle }) => idle)
      );
    },
  },
];
