/** Compares the words of a board, and the subject of a step, with the trace. It reads the board as text. */
import type { Bracket, GridBoard } from '../../../src/session/frames/board.ts';
import type { Audit } from './audit.ts';
import type { Delivery } from './captions.ts';

export function checkBoard(delivery: Delivery, audit: Audit): void {
  const { board, cursor } = delivery.frame;
  const said = JSON.stringify([board.title, board.notes, board.brackets, board.key, board.outlook]);
  audit.claim('board: no blank is left', !/undefined|NaN|\{\w+\}/.test(said), `@${cursor} ${said}`);
  checkSubject(delivery, audit);
  if (board.kind === 'tree') checkFinalBlocks(delivery, audit);
  if (board.columns === undefined) return;
  for (const bracket of board.brackets)
    for (const words of [bracket.text, bracket.outlook ?? []].flat())
      for (const [pattern, isTrue] of listClaims(bracket, words, board, delivery)) {
        const match = pattern.exec(words);
        if (match) audit.claim(`board: ${pattern.source}`, isTrue(match), `@${cursor} “${words}”`);
      }
}

type Claim = readonly [pattern: RegExp, isTrue: (match: RegExpExecArray) => boolean];

function listClaims(bracket: Bracket, words: string, board: GridBoard, delivery: Delivery): readonly Claim[] {
  const { run, frame, past } = delivery;
  const { values } = run.recording.log;
  const index = board.columns.findIndex(({ name }) => name === bracket.column);
  const slot = board.columns[index]?.slot;
  const hasVotedFor = (id: number, letter: string): boolean =>
    past.some(
      ({ replica, sent }) =>
        replica === id && sent.some(({ digest }) => values.letterAt(digest, frame.cursor) === letter),
    );
  if (slot === undefined)
    return [[/locked on ([A-Z]+)$/, ([, letter]) => bracket.replicas.every((id) => hasVotedFor(id, letter))]];
  const [name] = words.split(' ');
  const commits = past
    .filter(({ isHonest }) => isHonest)
    .flatMap((step) =>
      step.commits.filter((commit) => commit.slot === slot).map(({ digest }) => ({ step, digest })),
    );
  const own = commits.filter(({ digest }) => (values.letterAt(digest, frame.cursor) ?? 'no-op') === name);
  const remembers = ({ step }): boolean =>
    frame.replicas[step.replica].status !== 'crashed' &&
    !past.some(
      ({ replica, index, event }) =>
        replica === step.replica && index > step.index && event.input.kind === 'recover',
    );
  const holders = board.rows
    .filter(({ cells }) => cells[index].letter === name)
    .flatMap((row) => row.replicas);
  // After a fork, the trace holds commits that contradict each other.
  const isForked = frame.broken !== undefined || frame.violated !== undefined;
  return [
    [/but not committed/, () => own.length === 0],
    [/is committed, but no running replica knows/, () => own.length > 0 && !own.some(remembers)],
    [/is (committed at|chosen)/, () => isForked || own.length > 0 || commits.length === 0],
    [/and is lost/, () => isForked || own.length === 0],
    [
      /is (?:held by|\w+ at) (\d+) of/,
      ([, count]) => bracket.replicas.filter((id) => holders.includes(id)).length === Number(count),
    ],
  ];
}

/** A payment that the tree draws as final has been committed by some replica. */
function checkFinalBlocks({ frame, past }: Delivery, audit: Audit): void {
  const committed = new Set(past.flatMap(({ commits }) => commits.map(({ digest }) => digest)));
  for (const { id, form, payment, state } of frame.board.blocks)
    if (form === 'final' && payment !== undefined)
      audit.claim('board: a final block is committed', committed.has(id), `@${frame.cursor} ${id} ${state}`);
}

function checkSubject({ frame: { narration, subject, corruption, cursor } }: Delivery, audit: Audit): void {
  const { kind, who = [], others } = narration?.facts[0] ?? {};
  if (corruption === undefined && kind !== 'lost' && typeof who[0] === 'number')
    audit.claim(
      'subject: the headline is about it',
      (kind === 'repair' ? others : who).includes(subject.replica),
      `@${cursor} R${subject.replica}`,
    );
}
