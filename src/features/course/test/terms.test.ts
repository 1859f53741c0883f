/** A step says each word of its `terms:`, whichever answer is chosen, and the course uses it again. */
import { expect, it } from 'vitest';
import { lessons } from '../../../../test/support/course.ts';
import { SENSES } from '../../../app/format/glossary.ts';
import { readLesson } from '../lessons/model/lesson.ts';
import { arrangeLessons } from '../path/model/curriculum.ts';
import { singleLine } from '../script/model/lines.ts';

/** Endings count, as in "locked". The words inside a blank do not, because nobody reads them. */
function says(caption: string, term: string): boolean {
  const forms = [term, ...(SENSES.get(term) ?? []).flatMap((sense) => sense.forms)];
  // As on the page, "pre-prepared" is not a use of "prepared".
  const pattern = new RegExp(`(?<!pre-)\\b(${forms.join('|')})(s|es|d|ed)?\\b`, 'i');
  return pattern.test(caption.replace(/\{[^}]*\}/g, ''));
}

/** The terms of each step, and what a learner reads there with each answer. The summary comes last. */
function readSteps(text: string) {
  const { head, steps } = readLesson(text);
  const read = steps.map(({ section, answers, proof }) => {
    const lines = [
      ...section.lines.filter(({ key }) => key === 'say'),
      ...(proof?.lines ?? []).map(({ explain }) => explain),
    ];
    const always = lines.map((line) => line.text).join(' ');
    return {
      terms: singleLine(section.lines, 'terms')?.text.split(/,\s*/) ?? [],
      readings: answers.length > 0 ? answers.map(({ explain }) => `${always} ${explain.text}`) : [always],
    };
  });
  return [...read, { terms: [], readings: [singleLine(head.lines, 'summary')?.text ?? ''] }];
}

function unsaidTerms(text: string): string[] {
  return readSteps(text).flatMap(({ terms, readings }) =>
    terms.filter((term) => !readings.every((reading) => says(reading, term))),
  );
}

it.each(lessons)('$id names its terms', ({ text }) => {
  expect(unsaidTerms(text)).toEqual([]);
});

it('a later step or summary uses each term again', () => {
  const steps = lessons.flatMap(({ text }) => readSteps(text));
  const isUsedAgain = (term: string) =>
    steps
      .slice(steps.findIndex(({ terms }) => terms.includes(term)) + 1)
      .some(({ readings }) => says(readings.join(' '), term));
  expect(steps.flatMap(({ terms }) => terms).filter((term) => !isUsedAgain(term))).toEqual([]);
});

it('no beat introduces two terms', () => {
  const known = new Set();
  const crowded = lessons.flatMap(({ id, text }) =>
    readLesson(text).steps.flatMap(({ section, before, say, answers, proof, after }) => {
      const terms = singleLine(section.lines, 'terms')?.text.split(/,\s*/) ?? [];
      const passages = (proof?.lines ?? answers).map(({ explain }) => explain);
      return [...before.map((beat) => beat.say), say, ...passages, ...after.map((beat) => beat.say)].flatMap(
        (beat) => {
          const added = terms.filter((term) => !known.has(term) && says(beat.text, term));
          for (const term of added) known.add(term);
          return added.length > 1 ? `${id}, line ${beat.line}: ${added}` : [];
        },
      );
    }),
  );
  expect(crowded).toEqual([]);
});

const SHOWN = ['say', 'note', 'ask', 'task', 'proof', '-', 'explain', 'summary'];

/** The steps that Continue takes through the introduction and the core, and each lesson's summary. */
const corePath = arrangeLessons(lessons)
  .filter(({ kind }) => kind !== 'optional')
  .flatMap((unit) => unit.lessons)
  .flatMap(({ id, text }) => {
    const { head, steps } = readLesson(text);
    const sections = steps.filter(({ isOptional }) => !isOptional).map(({ section }) => section);
    return [...sections, head].map(({ line, lines }) => ({
      id,
      place: `${id}, line ${line}`,
      terms: singleLine(lines, 'terms')?.text.split(/,\s*/) ?? [],
      words: [...lines, ...lines.flatMap((answer) => answer.lines)]
        .filter(({ key }) => SHOWN.includes(key))
        .map((shown) => shown.text)
        .join(' '),
    }));
  });

/** The core uses these in their everyday sense before a lesson gives them a narrower one. */
const EVERYDAY_WORDS = ['block', 'crash', 'finality', 'honest', 'liar', 'majority', 'round'];

/** These lessons explain a word where they first use it, but do not list it in that step's `terms:`. */
const EXPLAINED_IN = {
  fork: 'twenty-minutes',
  f: 'twenty-minutes',
  log: 'one-decision',
  committed: 'one-decision',
  slashing: 'two-liars',
  commit: 'why-commit',
  'no-op': 'new-leader-proves',
  termination: 'partial-synchrony',
};

it('the path of the core uses a term only after it has introduced it', () => {
  const terms = new Set(lessons.flatMap(({ steps }) => steps.flatMap((step) => step.terms)));
  const early = [...terms]
    .filter((term) => !EVERYDAY_WORDS.includes(term))
    .flatMap((term) => {
      const first = corePath.find((step) => step.terms.includes(term) || says(step.words, term));
      if (first === undefined || first.terms.includes(term) || first.id === EXPLAINED_IN[term]) return [];
      return `${first.place}: ${term}`;
    });
  expect(early).toEqual([]);
});

it('the path of the core names only the protocols that it teaches', () => {
  const taught = ['pbft', 'raft', 'paxos', 'nakamoto'];
  const others = new Set(lessons.map(({ protocol }) => protocol).filter((id) => id && !taught.includes(id)));
  const named = corePath.flatMap(({ place, words }) =>
    [...others].filter((id) => says(words, id)).map((id) => `${place}: ${id}`),
  );
  expect(named).toEqual([]);
});

it('finds a term that only one answer or only a blank has', () => {
  const text = `# Words
## One
terms: replica, quorum, fork, safety
say: The replicas need {quorum} votes.
ask: Is it safe?
- Yes.
  explain: This fork breaks safety.
- No.
right if: agreement is broken
explain: Safety is broken.`;
  expect(unsaidTerms(text)).toEqual(['quorum', 'fork']);
});
