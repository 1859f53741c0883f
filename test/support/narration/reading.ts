/** Reads replicas and values in a sentence, as a person does who sees the stage beside it. */
import type { Digest, ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { NO_OP } from '../../../src/session/frames/letters.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';

/** The page gets the name of a value between two of these. */
export const MARK = '\ue000';

const NAME = `${MARK}[^${MARK}]*${MARK}`;

const REPLICA = String.raw`R\d+`;
const REPLICA_LIST = String.raw`${REPLICA}(?:(?:, ${REPLICA})* and (?:${REPLICA}|\d+ others))?`;
const NAME_LIST = String.raw`${NAME}(?:(?:, ${NAME})* and (?:${NAME}|\d+ more values))?`;

const BLOCK = String.raw`(?:genesis|(?:the empty )?(?:R\d+’s )?[Bb]lock \d+(?:′\d*|[″‴])?(?: \(${NAME}\))?)`;
const BLOCK_LIST = String.raw`${BLOCK}(?:(?:, ${BLOCK})* and (?:${BLOCK}|\d+ more blocks))?`;

/** "R1", "R1, R2 and R3", "R1 to R7", "R0, R2 and 7 others", "all replicas" */
export const GROUP = `(?:[Aa]ll replicas|[Aa]ll but ${REPLICA}(?: and ${REPLICA})?|${REPLICA} to ${REPLICA}|${REPLICA_LIST})`;

/** "A", "A, B and C", "A and 4 more values", "block 5′ (B)", or the words for a value that has no name. */
export const VALUES = `(?:${BLOCK_LIST}|${NAME_LIST}|no value|(?:an?|another) (?:value|no-op|block))`;

/** What may follow the name of a value. */
export const IN_SLOT = String.raw`(?: in slot \d+|, up to slot \d+)?`;

/** The outcome of a fault joins two claims in one headline. They are read as two sentences. */
function separateClaims(text: string): string {
  return text
    .replace(/(lie has failed): (.)/, (_, failed, first) => `${failed}. ${first.toUpperCase()}`)
    .replace(/, although (?=R\d|the messages of)/, '. Meanwhile, ');
}

export function splitSentences(texts: readonly string[]): readonly string[] {
  return texts
    .flatMap((text) => separateClaims(text).split(/(?<=[.!?]”?) (?=[A-Z{“\ue000])/))
    .filter(Boolean);
}

/** The replicas of one group. Those behind "7 others" are unknown. */
export function readGroup(group: string, run: PageRun): readonly ReplicaId[] {
  const all = [...Array(run.assembly.plan.replicas).keys()];
  if (/^all/i.test(group)) return all.filter((id) => !group.split(' ').includes(`R${id}`));
  const named = [...group.matchAll(/R(\d+)/g)].map(([, id]) => Number(id));
  if (!group.includes(' to ')) return named;
  const [first, last] = named;
  return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
}

export function isGroup(group: string, replicas: readonly unknown[], run: PageRun): boolean {
  const named = readGroup(group, run);
  const unnamed = Number(/(\d+) others/.exec(group)?.[1] ?? 0);
  return named.length + unnamed === new Set(replicas).size && named.every((id) => replicas.includes(id));
}

export function mentions(sentence: string, replica: ReplicaId, run: PageRun): boolean {
  const groups = sentence.match(new RegExp(GROUP, 'g')) ?? [];
  return groups.some((group) => group.endsWith('others') || readGroup(group, run).includes(replica));
}

export function readNames(text: string): readonly string[] {
  return text.split(MARK).filter((_, index) => index % 2 === 1);
}

/** The name that the board or the ring gives a value at this moment. Null if it has none. */
export function nameOnStage(digest: Digest | null | undefined, frame: Frame, run: PageRun): string | null {
  if (!digest) return null;
  const block = frame.board?.blocks?.find(({ id }) => id === digest);
  if (block?.form && block.form !== 'empty' && !block.payment) return block.letter ?? null;
  return block?.letter || frame.letters?.[digest] || run.recording.log.values.letterAt(digest, frame.cursor);
}

/** The name that the board gives a block. Undefined for any other value. */
export function blockOnStage(digest: Digest | null | undefined, frame: Frame): string | undefined {
  return frame.board?.blocks?.find(({ id }) => id === digest)?.name ?? frame.blockNames?.[digest];
}

/** Of several blocks, a sentence names those with a payment, or else the last. Each wears its own letter. */
function areBlocks(said: readonly string[], digests: readonly Digest[], frame: Frame, run: PageRun): boolean {
  const { blocks, values } = run.recording.log;
  const pays = (digest: Digest) => values.names.find(digest, frame.cursor)?.requests?.length !== 0;
  const paying = digests.filter((digest) => pays(digest) && nameOnStage(digest, frame, run) !== null);
  const names = (paying.length > 0 ? paying : digests.slice(-1)).map((digest) => {
    const name = digest === NO_OP ? 'genesis' : blockOnStage(digest, frame);
    const letter = paying.length > 0 ? ` (${MARK}${nameOnStage(digest, frame, run)}${MARK})` : '';
    // An old block may have left the board.
    return name === undefined ? `block ${blocks.find(digest)?.place}` : name + letter;
  });
  const expected = names.length > 3 ? names.slice(-1) : names;
  const areDrawn = digests.every((digest) => blockOnStage(digest, frame) !== undefined);
  const isSaid = (name: string, at: number) => (areDrawn ? said[at] === name : said[at].includes(name));
  return said.length === expected.length && expected.every(isSaid);
}

/** True if the words name exactly these values. */
export function areValues(words: string, digests: readonly (Digest | null)[], frame: Frame, run: PageRun) {
  const blocks = words.match(new RegExp(BLOCK, 'g'))?.map((name) => name.replace(/^the empty b|^B/, 'b'));
  if (blocks) return areBlocks(blocks, [...new Set(digests.filter(Boolean))], frame, run);
  const names = new Set(digests.flatMap((digest) => nameOnStage(digest, frame, run) ?? []));
  const said = readNames(words);
  const unnamed = Number(/(\d+) more values/.exec(words)?.[1] ?? 0);
  return said.length + unnamed === names.size && said.every((name) => names.has(name));
}
