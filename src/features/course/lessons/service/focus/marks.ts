/** Lists the marks of a picture, each with the names that can point at it. It reads only what is shown. */

import type { Endpoint } from '../../../../../core/kernel/ids.ts';
import type { MessageStyle } from '../../../../../core/kernel/present.ts';
import { endpointName } from '../../../../../core/text/names.ts';
import type { Board, GraphBoard, GridBoard, TreeBoard } from '../../../../../session/frames/board.ts';
import type { Flight, Frame } from '../../../../../session/frames/frame.ts';
import { listValues } from '../../../../../session/frames/letters.ts';
import { markKey, STATE } from '../../../../../session/frames/step-focus.ts';
import type { Card } from '../../../../../session/inspection/card/card.ts';
import { rowWords } from '../../../../../session/inspection/text/card-rows.ts';

export interface PictureMark {
  readonly key: string;
  readonly kind: 'endpoint' | 'message' | 'cell' | 'state' | 'block' | 'card' | 'key';
  /** Whose it is. For a message: its sender, then its receiver. */
  readonly owners: readonly Endpoint[];
  /** For a screen reader: "PREPARE", "slot 1", "block A". */
  readonly label: string;
  /** "R1", "PREPARE", "A", "slot 1". Ordinary words are in small letters and in the singular: "leader". */
  readonly names: readonly string[];
  /** It is in focus only if it is named: an empty cell, a counter, a state or a heartbeat. */
  readonly isMinor?: boolean;
  /** The beat leaves this message out, unless it is in focus. */
  readonly isUnused?: boolean;
}

/** The name of every message that is not routine. */
export const ON_ITS_WAY = 'message';
const STATE_WORDS = ['ledger', 'balance', 'hash', 'state'];

/** @param show `ring`, `board`, `both`, `votes` or `ring and votes` */
export function listMarks(frame: Frame, show: string, styles: readonly MessageStyle[]): PictureMark[] {
  const { board, clients, inFlight, fates } = frame;
  const messages = [...inFlight, ...fates.filter(({ fate }) => fate !== 'taken')];
  const ring = [
    ...clients.map(({ id }) => endpointMark(id, ['client'])),
    ...messages.map((flight) => messageMark(flight, frame, styles)),
  ];
  return [
    // The table of votes alone must not tell who lies.
    ...frame.replicas.map(({ id }) => endpointMark(id, show === 'votes' ? [] : replicaRoles(frame, id))),
    ...(hasRing(show) ? ring : []),
    ...(show.endsWith('votes') ? voteMarks(frame) : show === 'ring' || !board ? [] : boardMarks(board)),
  ];
}

/** The values and slots that the key below a ring can show. */
export function keyMarks(frame: Frame): PictureMark[] {
  const slots = frame.board?.kind === 'logs' ? frame.board.columns.filter(({ slot }) => slot) : [];
  const names = [...listValues(frame).map(({ letter }) => letter), ...slots.map(({ name }) => name)];
  return names.map((name) => ({
    key: markKey.key(name),
    kind: 'key',
    owners: [],
    label: name,
    names: [name],
  }));
}

export function hasRing(show: string): boolean {
  return show === 'both' || show.startsWith('ring');
}

export function messageMark(flight: Flight, frame: Frame, styles: readonly MessageStyle[]): PictureMark {
  const { type, digest } = flight.summary;
  const letter =
    frame.letters?.[digest ?? ''] || frame.contested.find((value) => value.digest === digest)?.letter;
  return {
    key: markKey.message(flight.id),
    kind: 'message',
    owners: [flight.from, flight.to],
    label: type,
    names: [
      ...typeNames(type, styles),
      ...(letter === undefined ? [] : [letter]),
      ...(flight.idle ? [] : [ON_ITS_WAY]),
    ],
    isMinor: flight.idle,
  };
}

/** "PREPARE", "prepare" and "vote". */
export function typeNames(type: string, styles: readonly MessageStyle[]): string[] {
  const role = styles.find((style) => style.type === type)?.hue.replace(/\d/, '');
  return [type, type.toLowerCase(), ...(role === 'proposal' || role === 'vote' ? [role] : [])];
}

/** A card is one mark. Its names are the letters, types and slots that it shows. */
export function cardMark({ type, lines, compared }: Card): PictureMark {
  const texts = [...lines, ...compared].flatMap(({ label, rows }) => [
    label,
    ...rows.flatMap(({ parts }) =>
      parts.map((part) => ('text' in part ? part.text : 'letter' in part ? part.letter : '')),
    ),
  ]);
  const names = texts.join(', ').match(/\b[Ss]lot \d+|\b[A-Z][A-Z-]*(?=s?\b)/g) ?? [];
  return {
    key: markKey.card,
    kind: 'card',
    owners: [],
    label: `the card of ${type}`,
    names: [type, ...names.map((name) => name.replace(/^Slot/, 'slot'))],
  };
}

export function rowMarks({ lines, compared }: Card): PictureMark[] {
  return [...lines, ...compared].flatMap(({ label, rows }) =>
    rows.map((row) => {
      const words = rowWords(label, row);
      const owners = row.signers.map(({ id }) => id);
      return {
        key: markKey.row(words),
        kind: 'card',
        owners,
        label: `the row “${words}”`,
        names: words.split(' '),
      };
    }),
  );
}

function endpointMark(id: Endpoint, roles: readonly string[]): PictureMark {
  const label = endpointName(id);
  return { key: markKey.endpoint(id), kind: 'endpoint', owners: [id], label, names: [label, ...roles] };
}

function replicaRoles({ replicas }: Frame, id: number): string[] {
  const { glyph, behaviour } = replicas[id] ?? {};
  const role = glyph && (glyph.role ?? (glyph.leaders.includes(id) ? 'leader' : 'follower'));
  return [...(role ? [role] : []), ...(behaviour === 'honest' ? [] : ['liar'])];
}

function voteMarks({ contested, replicas }: Frame): PictureMark[] {
  return [...new Map(contested.toReversed().map(({ letter, slot }) => [letter, slot]))].flatMap(
    ([letter, slot]) =>
      replicas.map(({ id }) => ({
        key: markKey.vote(id, letter),
        kind: 'cell' as const,
        owners: [id],
        label: `the vote for ${letter}`,
        names: [letter, `slot ${slot}`, 'vote'],
      })),
  );
}

function boardMarks(board: Board): PictureMark[] {
  const accounts = board.kind === 'tree' ? board.accounts : [board.account];
  const states = (board.account === '' && board.kind !== 'tree' ? [] : board.rows).flatMap(({ replicas }) =>
    replicas.map((id) => ({
      key: markKey.state(id),
      kind: 'state' as const,
      owners: [id],
      label: STATE,
      names: [...STATE_WORDS, ...accounts],
      isMinor: true,
    })),
  );
  const held =
    board.kind === 'tree' ? treeMarks(board) : board.kind === 'graph' ? graphMarks(board) : cellMarks(board);
  return [...held, ...states];
}

function cellMarks({ rows, columns }: GridBoard): PictureMark[] {
  return rows.flatMap(({ replicas, cells }) =>
    replicas.flatMap((id) =>
      cells.map(({ form, letter, lost, isLock, text }, index) => {
        const name = columns[index]?.name ?? '';
        const values = [...(letter?.split(' ') ?? []), ...(lost ? [lost] : [])];
        // The column "ECHOs" counts the messages of that type.
        const counted = form === 'empty' ? [] : (/^[A-Z-]+(?=s$)/.exec(name) ?? []);
        const words = [...(isLock ? ['lock'] : []), ...(form === 'backed' ? [text] : [])];
        return {
          key: markKey.cell(id, name),
          kind: 'cell' as const,
          owners: [id],
          label: name,
          names: [name, ...counted, ...values, ...words],
          isMinor: (form === 'empty' && !lost) || form === 'plain',
        };
      }),
    ),
  );
}

function treeMarks({ blocks, axis, epochs }: TreeBoard): PictureMark[] {
  const belowFinal = new Set(blocks.flatMap(({ form, parent }) => (form === 'final' ? [parent] : [])));
  return blocks.map((block) => {
    const { id, place, letter, state, tipOf = [], lockOf = [], carries = '', signed = {} } = block;
    // Among checkpoints, "final" means the last final block, and the payments before it.
    const isPassed = epochs !== undefined && belowFinal.has(id) && !letter;
    const names = [
      `block ${place}`,
      block.name !== `block ${place}` && block.name.startsWith('block') && block.name,
      `${axis} ${place}`,
      ...(carries.match(/\w+/g) ?? []),
      ...Object.keys(signed),
      place === 0 ? 'genesis' : !isPassed && state,
      letter,
      lockOf.length > 0 && 'lock',
      block.isSecret && 'secret',
      epochs !== undefined && tipOf.length > 0 && 'head',
    ];
    return {
      key: markKey.block(id),
      kind: 'block',
      owners: [...tipOf.flatMap(({ replicas }) => replicas), ...lockOf],
      label: letter ? `${block.name} (${letter})` : block.name,
      names: names.filter((name) => typeof name === 'string'),
    };
  });
}

function graphMarks({ blocks, leaders, focus, rows }: GraphBoard): PictureMark[] {
  const { votes = [], certificates = [], path = [] } = leaders.find(({ round }) => round === focus) ?? {};
  const roles = Object.entries({ vote: votes.flat(), certificate: certificates, anchor: path.slice(0, 1) });
  const entries = new Map(rows.flatMap(({ log }) => log).map((entry) => [entry.id, entry]));
  const older = [...entries.values()]
    .filter(({ id, letter }) => letter && blocks.every((block) => block.id !== id))
    .map(
      ({ id, letter = '' }): PictureMark => ({
        key: markKey.block(id),
        kind: 'block',
        owners: [],
        label: `the block with ${letter}`,
        names: [letter],
      }),
    );
  const drawn = blocks.map(
    ({ id, author, round, letter, name }, index): PictureMark => ({
      key: markKey.block(id),
      kind: 'block',
      owners: [author],
      label: letter ? `${name} (${letter})` : name,
      names: [
        `round ${round}`,
        ...(letter ? [letter] : []),
        ...roles.flatMap(([role, indices]) => (indices.includes(index) ? [role] : [])),
      ],
    }),
  );
  return [...drawn, ...older];
}
