/** The values that a file can read of a run. */

import { shortDigest } from '../../../../core/text/names.ts';
import { seenBy } from '../../../../session/history/taken-in.ts';
import { requireOneOf } from '../model/mistake.ts';
import { blocksAt, blockValues } from './blocks.ts';
import { graphValues } from './graph.ts';
import { gstValues } from './gst.ts';
import { inputValues } from './inputs.ts';
import { logValues } from './logs.ts';
import { type PhraseArguments, parseNumber } from './phrase.ts';
import {
  boardAt,
  cellsAt,
  type EventRange,
  frameAt,
  glyphAt,
  msAt,
  replicaIds,
  type ScriptValue,
  type ValuePhrase,
} from './reading.ts';

const VIEW = '(?:view|term|round|epoch|ballot)';

export const values: readonly ValuePhrase[] = [
  {
    form: 'n',
    example: 'n',
    means: 'the number of replicas',
    read: (_, { run }) => run.assembly.plan.replicas,
  },
  {
    form: 'f',
    example: 'f',
    means: 'the number of faults that they tolerate',
    read: (_, { run }) => run.assembly.plan.faults,
  },
  {
    form: 'quorum',
    example: 'quorum',
    needs: ['a quorum'],
    means: 'the votes, or the weight, that a decision needs',
    read: (_, at) => {
      const { manifest, plan } = at.run.assembly;
      return (
        manifest.cluster.thresholds?.decide ??
        frameAt(at).members?.now.quorum ??
        manifest.cluster.quorum(plan.replicas, plan.faults)
      );
    },
  },
  {
    form: 'weight of <replicas>',
    example: 'weight of R0, R1',
    means: 'the votes that they have together',
    read: ({ replicas }, at) =>
      replicas.reduce((sum, id) => sum + (frameAt(at).members?.now.weights[id] ?? 1), 0),
  },
  {
    form: 'replicas of <word>',
    example: 'replicas of Acme',
    means: 'those that this [operator](members.md) runs',
    read: ({ word }, { run }) =>
      run.session.scenario.protocol.operators?.find(({ name }) => name === word)?.replicas ?? null,
  },
  {
    form: 'time',
    example: 'time',
    means: 'in whole ms',
    read: (_, { run, to }) => Math.round(msAt(run, to)),
  },
  {
    form: 'leader',
    example: 'leader',
    needs: ['a leader'],
    means: 'who leads the highest view',
    read: (_, at) => activeGlyphs(at).at(-1)?.leaders ?? null,
  },
  {
    form: VIEW,
    example: 'view',
    needs: ['views'],
    means: 'the highest one in which a replica is active; also `term`, `round`, `epoch` or `ballot`',
    read: (_, at) => activeGlyphs(at).at(-1)?.view ?? null,
  },
  {
    form: `${VIEW} of <replica>`,
    example: 'view of R1',
    needs: ['views'],
    means: 'that of one replica',
    read: ({ replica }, at) => glyphAt(at, replica)?.view ?? null,
  },
  {
    form: 'role of <replica>',
    example: 'role of R1',
    means: '"leader", "follower", or a word of the protocol such as "candidate"',
    read: ({ replica }, at) => {
      const glyph = glyphAt(at, replica);
      return glyph && (glyph.role ?? (glyph.leaders.includes(replica) ? 'leader' : 'follower'));
    },
  },
  {
    form: 'slots executed at <replica>',
    example: 'slots executed at R1',
    means: 'the last slot that it has executed',
    read: ({ replica }, at) => glyphAt(at, replica)?.executedSlot ?? null,
  },
  {
    form: 'hash at <replica>',
    example: 'hash at R1',
    means: 'the first digits of its state hash',
    read: ({ replica }, at) => {
      const root = frameAt(at).replicas[replica]?.root ?? null;
      return root && shortDigest(root);
    },
  },
  {
    form: 'value of slot <number> at <replica>',
    example: 'value of slot 1 at R1',
    needs: ['cells on its board'],
    means: 'its letter on the board',
    read: ({ replica, number }, at) =>
      cellsAt(at, replica).find(({ slot }) => slot === number)?.letter ?? null,
  },
  {
    form: 'payment <letter>',
    example: 'payment A',
    means: 'what a letter of the board pays: "25 USD to account 2"',
    read: ({ letter }, at) =>
      boardAt(at)?.key.find((value) => value.letter === letter)?.words ??
      blocksAt(at).find((block) => block.letter === letter)?.payment ??
      null,
  },
  ...blockValues,
  ...graphValues,
  ...logValues,
  ...inputValues,
  ...gstValues,
  {
    form: 'request of <client>',
    example: 'request of c0',
    means: 'what it asked for last: "25 USD to account 2"',
    read: ({ client }, at) =>
      frameAt(at).clients.find(({ id }) => id === client)?.request?.operation?.short ?? null,
  },
  {
    form: 'balance read by <client>',
    example: 'balance read by c0',
    means: 'the answer to its last request, if that was a read; in USD',
    read: ({ client }, at) =>
      asValue(
        frameAt(at)
          .clients.find(({ id }) => id === client)
          ?.request?.balance?.split(/\s/)[0],
      ),
  },
  {
    form: 'what <replica> has seen',
    example: 'what R1 has seen',
    means: 'a digest of all messages that it got, with their times; if equal, it cannot tell two runs apart',
    read: ({ replica }, { run, to }) => seenBy(run.recording.slice(0, to), replica),
  },
  {
    form: 'witnesses',
    example: 'witnesses',
    means: 'the replicas whose equal replies made a client accept its last result',
    read: (_, { run, to }) => {
      const accepted = run.recording
        .slice(0, to)
        .flatMap(
          (event) =>
            (event.kind === 'client' && event.action.kind === 'received' && event.action.accepted) || [],
        );
      return accepted.at(-1)?.voters.toSorted((a, b) => a - b) ?? null;
    },
  },
  {
    form: 'balance of account <id> at <replica>',
    example: 'balance of account 1 at R1',
    means: 'in USD',
    read: (slots, at) => inLedger({ ...slots, word: 'USD', table: 'account' }, at),
  },
  {
    form: '<word> of <table> <id> at <replica>',
    example: '"nonce" of account 1 at R1',
    means: 'any column of any table of its ledger, as the sandbox shows them',
    read: inLedger,
  },
  {
    form: '<word> at <replica>',
    example: '"view" at R1',
    needs: ['cells on its board'],
    means: 'any column of the board: the letter in its cell, or else the text',
    read: ({ replica, word }, at) => {
      const cells = cellsAt(at, replica);
      const names = cells.map(({ name }) => name);
      const cell = cells[names.indexOf(requireOneOf('a column of the board', names, word))];
      // A cell may repeat the name of its column: "wants view 1" has the value "wants 1".
      return cell?.letter ?? asValue(cell?.text.replace(` ${word} `, ' '));
    },
  },
];

/** From the lowest view to the highest. */
function activeGlyphs(at: EventRange) {
  return replicaIds(at.run)
    .flatMap((id) => glyphAt(at, id) ?? [])
    .filter(({ change }) => change === null)
    .sort((a, b) => a.view - b.view || a.leaders.length - b.leaders.length);
}

function inLedger({ replica, word, table, id }: PhraseArguments, { run, to }: EventRange): ScriptValue {
  const state = run.recording.stateAt(replica, to);
  if (state === null) return null;
  const { tables } = run.assembly.application.describe(state.application);
  const names = tables.map(({ name }) => name);
  const { columns = [], records = [] } = tables[names.indexOf(requireOneOf('a table', names, table))] ?? {};
  const record = records.find((candidate) => candidate.id === id);
  return asValue(record?.values[columns.indexOf(requireOneOf('a column', columns, word))]);
}

/** A text such as "1,000.00" is a number. */
function asValue(text = ''): ScriptValue {
  return /^[-−]?\d[\d,]*(\.\d+)?$/.test(text) ? parseNumber(text.replaceAll(',', '')) : text || null;
}
