/**
 * The narrator. It tells the most important fact of the current delivery as a headline, then every other
 * essential fact, and then as many causes as there is room for.
 */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Frame } from '../frames/frame.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import { deliveryStart, factsBefore } from './deliveries.ts';
import type { Fact, Narration } from './fact.ts';
import { rankFacts } from './rank.ts';
import { replicaFacts, type Tallies } from './replica-facts.ts';
import { factCause, lieOutcome, troubleWords, unstableWords, waitingWords } from './text/causes.ts';
import { factWords, type Telling } from './text/facts.ts';
import { differingHashes } from './text/replicas.ts';
import { violationWords } from './text/violations.ts';

export { deliver } from './deliver.ts';

/** A sentence that is not essential is added only while the caption stays within these limits. */
const ROOM = { sentences: 3, characters: 200 };

/** @param frame the frame on display, with its board */
export function narrate(run: PageRun, frame: Frame): Narration {
  const { cursor, viewer, replicas } = frame;
  const earlier = viewer === undefined ? factsBefore(run, cursor) : localFacts(run, frame, viewer);
  const start = viewer === undefined ? deliveryStart(run, cursor) : 0;
  const faulty = [...frame.faulty.now, ...replicas.filter(({ away }) => away).map(({ id }) => id)];
  const current = earlier.filter(({ event }) => event >= start);
  const ranked = rankFacts(current, run.assembly.manifest, faulty);
  const telling = { run, frame, ranked, earlier };
  const [top] = ranked;
  if (top !== undefined) return tell(top, telling);
  const sentences = [troubleWords(telling), waitingWords(telling), unstableWords(telling)].filter(Boolean);
  return { facts: [], sentences: sentences.length > 0 ? sentences : ['Nothing new has happened.'] };
}

function tell(top: Fact, telling: Telling): Narration {
  const { ranked, frame } = telling;
  const facts = ranked.filter(({ kind }) => kind === 'violation');
  const sentences = [...violationWords(facts, telling)];
  const add = (said: Fact | string | undefined, isEssential = false): void => {
    if (!said || facts.some((fact) => fact === said)) return;
    const isFact = typeof said !== 'string';
    const sentence = isFact ? factWords(said, telling) : said;
    const isFull =
      sentences.length >= ROOM.sentences || [...sentences, sentence].join(' ').length > ROOM.characters;
    if (isFull && !isEssential) return;
    if (isFact) facts.push(said);
    if (!sentences.includes(sentence)) sentences.push(sentence);
  };
  add(top, true);
  // The cause belongs right after the headline, but the essential facts claim their room first.
  const headline = sentences.length;
  for (const fact of ranked) if (fact.weight === 'essential') add(fact, true);
  if (top.kind === 'violation') return { facts, sentences };
  add(unstableWords(telling), top.kind === 'timeout');
  const essential = sentences.length;
  if (ranked.some(({ kind }) => kind === 'decision')) add(differingHashes(frame), true);
  for (const cause of listCauses(top, telling)) if (sentences.length === essential) add(cause);
  sentences.splice(headline, 0, ...sentences.splice(essential));
  return { facts, sentences };
}

/** What may explain the headline, the best first. */
function listCauses(top: Fact, telling: Telling): readonly (Fact | string | undefined)[] {
  const others = telling.ranked.filter((fact) => fact !== top);
  const news = others.filter(({ weight }) => weight === undefined);
  const first = (...kinds: readonly string[]): Fact | undefined =>
    news.find(({ kind }) => kinds.includes(kind));
  const isStalled = top.weight === 'routine' || top.weight === 'minor';
  const isChange = others.some(({ kind }) => kind === 'leader') && top.kind === 'quorum';
  return [
    first('equivocation', 'lie', 'refusal'),
    top.kind === 'leader' ? first('timeout', 'quorum') : undefined,
    lieOutcome(top, telling),
    top.kind === 'timeout' || (isStalled && top.kind !== 'lost') ? troubleWords(telling) : undefined,
    others.find(({ kind, code }) => kind === 'lost' && code !== 'crashed'),
    isChange ? troubleWords(telling) : undefined,
    first('takeover', 'timeout'),
    news.find(({ kind, code }) => kind === top.kind && code === top.code),
    factCause(top, telling),
    news[0],
    isStalled ? waitingWords(telling, top.who) : undefined,
  ];
}

/** What the viewer has done within the last network delay. Nothing that happened elsewhere affects it. */
function localFacts(run: PageRun, { cursor, at }: Frame, viewer: ReplicaId): readonly Fact[] {
  const { index } = run.recording.log;
  const since = index.cursorAt(at - Math.max(1, run.assembly.plan.network.delay.max));
  const tallies: Tallies = new Map();
  const facts: Fact[] = [];
  for (let next = Math.max(since, cursor - limits.heardSearch); next < cursor; next++) {
    const event = index.isAt(next, viewer) ? run.recording.glance(next) : undefined;
    if (event?.kind === 'replica') facts.push(...replicaFacts(run, event, tallies));
  }
  return facts;
}
