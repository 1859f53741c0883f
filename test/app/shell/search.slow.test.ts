/** The bar's search finds every place of the product by its title. */

import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished, vi } from 'vitest';
import { buildManual } from '../../../scripts/page/manual/site.mjs';
import { setExtensions } from '../../../src/app/extensions/extensions.ts';
import { GLOSSARY } from '../../../src/app/format/glossary.ts';
import { parseManualHash } from '../../../src/app/manual/address.ts';
import { labEntries } from '../../../src/app/routes/lab-entries.ts';
import { abouts } from '../../../src/app/routes/protocols.ts';
import { questionHash } from '../../../src/app/routes/scenario-hash.ts';
import { screenForHash } from '../../../src/app/routes/screens.ts';
import { markUnknown } from '../../../src/app/routes/unknown-address.ts';
import { listExcerpts } from '../../../src/app/shell/search/excerpt.ts';
import { listManualPlaces } from '../../../src/app/shell/search/manual-places.ts';
import { findNearestPlace } from '../../../src/app/shell/search/nearest-place.ts';
import { listAllPlaces, listScreens } from '../../../src/app/shell/search/places.ts';
import { createSearch } from '../../../src/app/shell/search/ranking.ts';
import { writeRemark } from '../../../src/app/shell/search/remark.ts';
import { respond } from '../../../src/app/shell/search/response.ts';
import { labSubjects, protocolSubjects } from '../../../src/app/shell/search/subjects.ts';
import { markWhileShown } from '../../../src/app/shell/search/unknown-screen.tsx';
import { toStems } from '../../../src/app/word-index/stems.ts';
import { createIndex } from '../../../src/app/word-index/word-index.ts';
import { TOPICS } from '../../../src/core/scenario/topics.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { extensions } from '../../../src/extensions.ts';
import { figureEntries } from '../../../src/features/course/figures/ui/entries.tsx';
import { listProse } from '../../../src/features/course/lessons/model/prose-lines.ts';
import { lessonEntries } from '../../../src/features/course/pages/ui/course.ts';
import { challengeEntries } from '../../../src/features/course/pages/ui/entries.ts';
import { learningPathEntries } from '../../../src/features/course/pages/ui/learning-paths.ts';
import { listSteps } from '../../../src/features/course/pages/ui/lesson-text.ts';
import { path as lessons } from '../../../src/features/course/path/ui/built-in.ts';
import { readScript } from '../../../src/features/course/script/model/lines.ts';
import { practiceEntries } from '../../../src/features/practice/ui/entries.tsx';
import { proofEntries } from '../../../src/features/proofs/ui/entries.tsx';
import { situationEntries } from '../../../src/features/situations/ui/entries.tsx';

setExtensions(extensions);
const engine = createEngine();
const catalogue = await engine.catalogue();
const runs = await engine.listRuns();
const manual = JSON.parse(gunzipSync(buildManual().files.get('manual/search.bin')));
const places = [...listAllPlaces(runs, await engine.protocolTexts()), ...listManualPlaces(manual)];
const index = createIndex(places);
const search = createSearch(places, index);

it('an index that grows finds new places only once all of them are added', () => {
  const [first, later] = [places.slice(0, 50), listManualPlaces(manual)];
  const growing = createIndex(first);
  const findAll = (words) => words.findAny(words.readStems('lapsed quorum')).map(({ place }) => place);
  const steps = growing.add(later);
  for (const _place of later) steps.next();
  expect(findAll(growing).filter((place) => !first.includes(place))).toEqual([]);
  expect(steps.next().done).toBe(true);
  expect(findAll(growing)).toEqual(findAll(createIndex([...first, ...later])));
});

function firstThree(typed: string): readonly string[] {
  return search(typed)
    .slice(0, 3)
    .map(({ hash }) => hash);
}

/** The addresses of the results, without the questions of runs that stand among them. */
function listPages(typed: string): readonly string[] {
  return search(typed).flatMap(({ hash, questions }) => (questions === undefined ? hash : []));
}

it.each([
  ['lesson', 'lesson', lessonEntries()],
  ['challenge', 'challenge', challengeEntries()],
  ['lab', 'lab', labEntries],
  ['protocol', 'protocol', [...abouts.values()]],
  ['course', 'course', learningPathEntries()],
  ['figure', 'figure', figureEntries],
  ['practice', 'practice', practiceEntries()],
  ['tool', 'situation', situationEntries],
  ['tool', 'proof', proofEntries],
  ['term', 'terms', GLOSSARY],
  ['scenario', 'sandbox', runs],
])('finds each %s, and leads to its screen', (kind, screen, all) => {
  const screens = all.map(({ title }) => {
    const found = search(title).find((result) => result.kind === kind && result.title === title);
    return found && screenForHash(found.hash);
  });
  expect(screens).toEqual(all.map(() => screen));
});

it.each(['worker', 'xstate'])('"%s" leads to a replica at work', (typed) => {
  const [{ hash }] = search(typed);
  expect(screenForHash(hash)).toBe('sandbox');
  expect(hash).toContain('tab=machine');
});

it.each([
  ['metrics', 'tab=metrics'],
  ['mailbox', 'tool=mailbox'],
  ['log and ledger', 'tab=replica'],
])('"%s" leads to its view of the sandbox', (typed, place) => {
  expect(search(typed)[0].hash).toContain(place);
});

it('puts the thing that has the typed name first, and knows other names', () => {
  const first = (typed) => search(typed)[0]?.hash;
  expect(['pbft', 'VIEW', 'split brain', 'backup', 'zzz'].map(first)).toEqual([
    '#/pbft',
    '#/terms/view',
    '#/terms/split-brain',
    '#/terms/follower',
    undefined,
  ]);
});

it('puts a scenario first if its id is typed', () => {
  expect(search('primary-crash')[0].hash).toMatch(/^#\/pbft\/primary-crash(\?|$)/);
});

it('lists each address once', () => {
  const hashes = search('pbft ibft besu').map(({ hash }) => hash);
  expect(hashes.length).toBeGreaterThan(10);
  expect(new Set(hashes).size).toBe(hashes.length);
});

it.each([
  ['byzantine fault tolerance', '#/terms/byzantine-fault-tolerance'],
  ['CAP theorem', '#/terms/cap'],
  ['double-spending', '#/terms/double-spend'],
  ['network topology', '#/terms/topology'],
  ['state consistency', '#/terms/consistency'],
  ['PSMR', '#/terms/state-machine-replication'],
  ['global stabilization time', '#/terms/gst'],
  ['IBFT', '#/pbft'],
  ['censorship', '#/challenge/censor-a-client'],
  ['quiz export', '#/teach/quiz'],
  ['homework', '#/assign'],
  ['make an exam', '#/teach/quiz'],
  ['GST', '#/terms/gst'],
  ['threshold signatures', '#/terms/threshold-signature'],
])('"%s" leads to %s', (typed, hash) => {
  expect(search(typed)[0]?.hash).toBe(hash);
});

it.each([
  ['why do we need 3f+1 replicas', '#/terms/quorum-intersection'],
  ['what is equivocation?', '#/terms/equivocation'],
  ['how does the view change work', '#/terms/view-change'],
  ['what are checkpoints for', '#/terms/checkpoint'],
  ['interactive consistency', '#/terms/interactive-consistency'],
])('"%s" finds its term and a lesson first of all pages', (typed, term) => {
  const first = listPages(typed).slice(0, 3);
  expect(first).toEqual(expect.arrayContaining([term, expect.stringMatching(/^#\/lesson\//)]));
});

it('finds a name that consists of common words, but nothing for other such words', () => {
  expect(screenForHash(search('what if')[0].hash)).toBe('situation');
  expect(['', 'why is'].flatMap(search)).toEqual([]);
});

it('finds why Tendermint waits after mixed PRECOMMITs', () => {
  const pages = listPages('why do we need a precommit timeout').map(parseManualHash);
  expect(pages[0]).toMatchObject({ part: 'why-tendermint-needs-a-precommit-timeout' });
});

it('finds a rule by its words', () => {
  const [rule] = search('pbft regularly send STATUS');
  expect([rule.kind, parseManualHash(rule.hash).id]).toEqual(['rule', 'protocols/pbft']);
});

it.each([
  ['lapsed', /^(learn\/glossary|reference\/verdicts)$/],
  ['What does "lapsed" mean?', /^(learn\/glossary|reference\/verdicts)$/],
  ['help', /^index$/],
  ['save progress', /^learn\/course$/],
  ['max replicas', /^reference\/limits$/],
  ['raft paper differences', /^protocols\/raft$/],
  ['getting started', /^learn\/course$/],
  ['make a node Byzantine', /^experiment\/sandbox$/],
  ['put run into slides', /^teach\/embeds$/],
  ['maximum number of nodes', /^reference\/limits$/],
  ['without internet', /^learn\/course$/],
  ['language', /^teach\/writing$/],
  ['blind', /^teach\/accessibility$/],
  ['embedding', /^teach\/embeds$/],
  ['assign homework', /^teach\/homework$/],
  ['slow down the animation', /^experiment\/sandbox$/],
  ['export figure', /^experiment\/sandbox$/],
  ['privacy', /^learn\/course$/],
  ['reset progress', /^learn\/course$/],
])('the manual answers "%s" within three results', (typed, page) => {
  const first = search(typed).slice(0, 3);
  expect(first.map(({ hash }) => parseManualHash(hash).id)).toContainEqual(expect.stringMatching(page));
});

it('finds the step whose text has the words, and no wrong answer', () => {
  const steps = (typed) => search(typed).flatMap(({ kind, hash }) => (kind === 'step' ? hash : []));
  expect(steps('distinguished proposer')[0]).toBe('#/lesson/duelling-proposers/6');
  expect(steps('bivalence')).toEqual(['#/lesson/undecided/9', '#/lesson/undecided/10']);
  expect(JSON.stringify(listSteps())).not.toContain('FLP says that consensus is impossible');
});

it.each([
  ['throughput with more nodes', 'throughput'],
  [
    'what happens to committed requests after a view change, are they executed again',
    'lesson/new-leader-proves/7',
  ],
  ['why is hotstuff faster than pbft', 'lesson/which-is-faster'],
])('"%s" finds #/%s within three results', (typed, address) => {
  expect(
    search(typed)
      .slice(0, 3)
      .map(({ hash }) => hash),
  ).toContain(`#/${address}`);
});

it.each([
  ['how many confirmations are safe in bitcoin', '#/lesson/longest-chain/4'],
  ["why can't we just use a majority", '#/lesson/one-liar/7'],
  ["can a liar fake someone else's vote", '#/lesson/one-liar/1'],
  ['which false messages can a faulty PBFT replica send?', '#/pbft?part=lies'],
])('"%s" finds a question first, and %s among the first pages', (typed, hash) => {
  expect(search(typed)[0].kind).toBe('scenario');
  expect(listPages(typed).slice(0, 5)).toContain(hash);
});

it.each([
  ['in PBFT, the primary tells each backup a different request', 'pbft/equivocating-primary'],
  ['two traitors against OM(1)', 'generals/generals-two-liars'],
  ['a PBFT primary that skips one sequence number', 'pbft/lie-sequence-gap'],
  ['why must PBFT wait for 2f prepares', 'pbft/bug-short-prepare-quorum'],
  ['Dolev-Strong if nobody checks the signature of the sender', 'dolev-strong/sender-unchecked'],
])('"%s" finds the run %s within three results', (typed, run) => {
  expect(firstThree(typed).map((hash) => hash.split('?')[0])).toContain(`#/${run}`);
});

it.each([
  ['Why are there two leaders during a network partition in Raft?', 'raft/raft-both-sides'],
  ['Raft: a new leader is elected but its last log entry is never committed', 'raft/raft-figure-8'],
  ['What if a follower returns with a much larger term than the leader?', 'raft/raft-high-term'],
  ['Paxos followers lose their logs and restart, then the leader fails', 'paxos/accepted-forgotten'],
])('"%s" finds %s within three results', (typed, run) => {
  expect(firstThree(typed).map((hash) => hash.split('?')[0])).toContain(`#/${run}`);
});

it.each([
  ['Why are there two leaders during a network partition in Raft?', false],
  ['a new Raft leader and entries that are not committed', false],
  ['PBFT view change with prepared requests', false],
  ['what if a Raft server forgets its vote', true],
])('"%s" begins with a planted bug: %s', (typed, isBug) => {
  expect(search(typed)[0].hasChangedRule === true).toBe(isBug);
});

it('shows the question that fits, and opens its run with that one', () => {
  const { protocol, id, questions } = runs.find((run) => run.id === 'equivocating-primary');
  const results = questions.map(({ text }) => search(text)[0]);
  expect(results).toMatchObject(
    questions.map(({ text }, at) => ({ hash: questionHash(protocol, id, at), questions: [{ text }] })),
  );
});

it('finds every question by the name of its protocol and its own text', () => {
  const asked = places.flatMap(({ protocol, questions = [] }) =>
    questions.map(({ text, hash }) => ({ typed: `${protocol}: ${text}`, hash })),
  );
  const sample = asked.filter((_, position) => position % 20 === 0);
  expect(sample.filter(({ typed, hash }) => !firstThree(typed).includes(hash))).toEqual([]);
});

it.each([
  [
    'How does Raft deal with delayed or duplicate replies to AppendEntries? Does matchIndex go up twice?',
    /raft-doubled-acknowledgement/,
  ],
  [
    'A peer disconnects and mines one block while the others mine two. What happens to its block’s data when it reconnects?',
    /nakamoto-reconnect/,
  ],
  [
    'Can a block contain a payment where someone spends money they don’t have? Show it in a colour',
    /nakamoto-overdraft/,
  ],
  ['overdraft', /nakamoto-overdraft/],
  ['insufficient funds', /nakamoto-overdraft/],
  [
    'Tendermint proposer puts the same transaction in a block twice. Is it executed twice?',
    /tendermint-old-payment/,
  ],
  [
    'Can PBFT process multiple requests at the same time, or must it finish one before the next?',
    /pbft-gap.*question=2/,
  ],
  [
    'Tendermint takes many rounds: everyone voted but some prevotes are nil. What is the difference between a nil vote and a missing vote?',
    /tendermint-nil-vote/,
  ],
])('"%s" finds %s within three results', (typed, address) => {
  expect(firstThree(typed)).toContainEqual(expect.stringMatching(address));
});

it.each(['raft', 'pbft', 'tendermint', 'nakamoto'])(
  '%s and a topic lead to a question on that topic',
  (id) => {
    const own = runs.filter(({ protocol }) => protocol === id).flatMap(({ questions }) => questions);
    for (const topic of new Set(own.map((question) => question.topic))) {
      const found = search(`${id} ${TOPICS[topic].title}`).slice(0, 3);
      expect(found.map(({ protocol, questions }) => [protocol, questions?.[0].topic])).toContainEqual([
        id,
        topic,
      ]);
    }
  },
);

it('offers a protocol’s commonest questions if nothing fits, and says so', () => {
  const ask = (typed, open) => respond(typed, search, index, open);
  const asked = ({ found }) => found.map(({ protocol, questions }) => [protocol, questions?.[0].asked > 0]);
  const named = ask('a recipe for banana bread in Raft', 'pbft');
  expect(named).toMatchObject({ isOffer: true, remark: expect.stringContaining('Raft') });
  expect(asked(named).slice(0, 5)).toEqual(Array(5).fill(['raft', true]));
  expect(asked(ask('zzz', 'paxos'))[0]).toEqual(['paxos', true]);
  expect(ask('zzz').found.map(({ hash }) => hash)).toEqual(
    [...abouts.keys()].map((id) => `#/${id}?part=questions`),
  );
  expect(['', 'why is', 'raft', 'lapsed', 'raft quorums'].filter((typed) => ask(typed).isOffer)).toEqual([]);
});

it.each([
  ['raft', 'Raft'],
  ['tendermint', 'Tendermint'],
  ['nakamoto', 'Bitcoin'],
  ['generals', 'OM(m)'],
])('puts %s first if the question names %s', (id, name) => {
  const protocols = search(`a faulty leader in ${name}`).flatMap(({ protocol }) => protocol ?? []);
  expect(protocols.slice(0, 2)).toEqual([id, id]);
});

it.each([
  ['PBFT versus Tendermint', '#/compare?protocols=pbft,tendermint'],
  ['how do PBFT and HotStuff differ?', '#/hotstuff?part=differences'],
  ['compare Bracha with PBFT', '#/bracha?part=differences'],
  [abouts.get('tendermint').differs[0], '#/tendermint?part=differences'],
])('"%s" opens %s within three results', (typed, hash) => {
  expect(firstThree(typed)).toContain(hash);
});

it('offers a race after the answers to a longer question, and none to a protocol without a log', () => {
  const findRace = (typed) => search(typed).findIndex(({ hash }) => hash.startsWith('#/compare?'));
  expect(findRace('does Raft keep a log with gaps, like Paxos?')).toBeGreaterThan(2);
  expect(findRace('Bracha vs PBFT')).toBe(-1);
});

it.each([
  ['pre-prepare', 'preprepare'],
  ['PRE-PREPAREs', 'pre prepares'],
  ['view change', 'viewchange'],
  ['prevote', 'pre-vote'],
  ['state transfer', 'statetransfer'],
  ['a slow follower', 'a slow backup'],
  ['ignore a temporary fault', 'disregard a transient fault'],
  ['a timeout', 'upon a timeout'],
  ['an empty slot', 'an empty sequence number'],
])('reads "%s" and "%s" alike', (ours, theirs) => {
  expect(index.readStems(theirs)).toEqual(toStems(ours));
  expect(search(theirs).length).toBeGreaterThan(3);
});

it.each([
  ['phase king', 'Phase King'],
  ['how many rounds does Phase-King take?', 'Phase King'],
  ['the two generals’ problem', 'Two Generals problem'],
])('"%s" is not covered, and leads to the nearest subject', (typed, title) => {
  expect(writeRemark(typed, index)).toContain(title);
  expect(search(typed)[0]).toMatchObject({ kind: 'related', title });
});

it('remarks on words that it lacks, and on nothing else', () => {
  expect(writeRemark('leaders in Algorand', index)).toContain('algorand');
  expect(writeRemark('polka volatility', index)).not.toBeNull();
  const answered = [
    '',
    'why is',
    'equivoca',
    'primar',
    'view change',
    'what if two generals lie?',
    'Bitcoin',
  ];
  expect(answered.filter((typed) => writeRemark(typed, index) !== null)).toEqual([]);
});

it('answers a pasted page and other scripts with results or a remark', () => {
  expect(
    search(
      runs
        .flatMap(({ story }) => story)
        .join(' ')
        .slice(0, 3000),
    ),
  ).toHaveLength(30);
  expect(search('Зачем нужен кворум?')).toEqual([]);
  expect(writeRemark('Зачем нужен кворум?', index)).not.toBeNull();
  expect(search('为什么Raft需要任期')[0].title).toContain('Raft');
});

it('lists an optional step after its successor, but still finds it', () => {
  const hashes = (typed) => search(typed).map(({ hash }) => hash);
  const steps = (typed, lesson) => hashes(typed).filter((hash) => hash.startsWith(`#/lesson/${lesson}/`));
  expect(steps('equivocation', 'one-liar')[0]).toBe('#/lesson/one-liar/7');
  expect(steps('why bitcoin cannot count votes', 'longest-chain').slice(0, 2)).toEqual([
    '#/lesson/longest-chain/9',
    '#/lesson/longest-chain/8',
  ]);
  expect(hashes('cloudflare').slice(0, 3)).toContain('#/lesson/election/8');
});

it('offers no step that has been replaced', () => {
  const replaced = lessons.flatMap(({ id, steps }) =>
    steps.flatMap((step) => (step.isReplaced ? `#/lesson/${id}/${step.id}` : [])),
  );
  expect(replaced.length).toBeGreaterThan(0);
  expect(places.filter(({ hash }) => replaced.includes(hash))).toEqual([]);
});

it('has all the prose of the lessons, with the values of their runs', () => {
  const prose = lessons.flatMap(({ text, steps }) =>
    readScript(text).sections.flatMap((section, at) => (steps[at].isReplaced ? [] : listProse(section))),
  );
  const passages = listSteps().flatMap((step) => step.passages.map(({ says }) => says));
  expect(passages).toHaveLength(prose.length);
  expect(passages.filter((text) => /[{}…]/.test(text))).toEqual([]);
  expect(search('careful shop waits confirmations')[0].says).toMatch(/\d confirmations/);
});

it('every excerpt consists of whole sentences, or is a whole row of a table', () => {
  const broken = places.flatMap(({ says, passages }) => {
    if (passages === undefined) return /[.?!][”)]?$| · /.test(says) ? [] : says;
    return passages.flatMap(({ says: passage }) => {
      const isWhole = (excerpt) => {
        const before = passage.slice(0, passage.indexOf(excerpt));
        return /(^|[.?!]["”]? )$/.test(before) && /[.?!]["”)]?$/.test(excerpt);
      };
      const isRow = (excerpt) => excerpt === passage && passage.includes(' · ');
      return listExcerpts(passage).filter((excerpt) => !isWhole(excerpt) && !isRow(excerpt));
    });
  });
  expect(broken).toEqual([]);
});

it('shows the sentence with the typed word, also if it is far down or spread over a list', () => {
  const long = `${'Pears grow slowly. '.repeat(20)}Plums do not. Run this:`;
  const passages = [long, 'We sell:', 'apples,', 'figs,', 'and dates.'];
  const sections = [{ part: 'fruit', heading: 'Fruit', terms: [], passages }];
  const find = createSearch(listManualPlaces([{ id: 'a', title: 'A', sections }]));
  expect(find('plums')[0].says).toMatch(/^(Pears grow slowly\. ){1,11}Plums do not\.$/);
  expect(find('dates')[0].says).toBe('We sell: apples, figs, and dates.');
});

it.each([...protocolSubjects, ...labSubjects])(
  'the subject "$title" is found, and its place exists',
  (subject) => {
    expect(search(subject.title)[0]).toMatchObject(subject);
    for (const name of subject.also ?? [])
      expect(
        search(name)
          .slice(0, 5)
          .map(({ hash }) => hash),
        name,
      ).toContain(subject.hash);
    const [path, run] = subject.hash.split('?run=');
    if (screenForHash(path) !== 'lab') expect(listScreens().map(({ hash }) => hash)).toContain(path);
    if (run) expect(catalogue.map(({ id }) => id)).toContain(run);
  },
);

it('a mistyped word is unknown without the catalogue, but no address of a scenario is', () => {
  expect(['#/marke', '#/lesn/one-decision'].map(screenForHash)).toEqual(['unknown', 'unknown']);
  const hashes = catalogue.flatMap(({ id, protocol }) => [
    `#/${id}`,
    `#/${protocol}/${id}`,
    `#/${protocol}?at=3`,
  ]);
  expect(hashes.filter((hash) => screenForHash(hash) !== 'sandbox')).toEqual([]);
});

it('an address is marked as unknown only until its page is left', () => {
  const hash = '#/learn/99';
  markUnknown(hash);
  vi.stubGlobal('location', { hash });
  onTestFinished(() => vi.unstubAllGlobals());
  const cleanUp = markWhileShown(hash);
  cleanUp();
  expect(screenForHash(hash)).toBe('unknown');
  location.hash = '#/';
  cleanUp();
  expect(screenForHash(hash)).toBe('learn');
});

it.each([
  ['#/Learn', '#/learn'],
  ['#teach', '#/teach'],
  ['#/teach/grde', '#/teach/grade'],
  ['#/lesson/one-decison/3', '#/lesson/one-decision'],
  ['#/lessons', '#/learn'],
  ['#/challenges/pay-twice', '#/challenge/pay-twice'],
  ['#/primary-crsh?at=4', '#/pbft/primary-crash'],
  ['#/other/primary-crash', '#/pbft/primary-crash'],
  ['#/pbft/zzzzzz', '#/pbft'],
  ['#/besu', '#/pbft'],
  ['#/zzzzzz', undefined],
  [`#/${'z/'.repeat(50)}`, undefined],
])('the unknown address %s is nearest to %s', (hash, nearest) => {
  expect(findNearestPlace(hash, catalogue)?.hash.split('?')[0]).toBe(nearest);
});
