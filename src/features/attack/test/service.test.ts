/** The question that an address asks. */
import { expect, it } from 'vitest';
import { readQuestion } from '../../../explore/attack/question.ts';
import { attackForm } from '../service.ts';
import { ui } from '../ui/index.ts';
import { askedWith, route } from '../ui/route.ts';

function formAt(hash: string) {
  const read = route.read(hash);
  if (!read?.ok) throw new Error(`expected an address of the search, found ${hash}`);
  return attackForm(read.value);
}

const opening = formAt('#/attack');
const usual = formAt(`#/attack?protocol=${opening.question.protocol}`);

it('reads a released address', () => {
  expect(formAt('#/attack?protocol=pbft&bug=none&liars=2&seconds=10')).toMatchObject({
    unread: null,
    tolerated: 1,
    question: { protocol: 'pbft', bugs: [], liars: 2, seconds: 10, goal: 'fork' },
  });
});

it('reads each released parameter', () => {
  const asked = {
    replicas: 5,
    requests: 3,
    goal: 'fork',
    method: 'guided',
    timeouts: 2,
    crashes: 0,
    seed: 7,
  };
  expect(formAt(route.hash(asked)).question).toMatchObject(asked);
});

it('takes protocol and removed rules from the link beside the verdicts', () => {
  const bugs = usual.bugs.slice(0, 2).map(({ id }) => id);
  const link = ui.besideVerdicts?.({ protocol: usual.question.protocol, bugs });
  expect(formAt(link?.hash ?? '').question).toEqual({ ...usual.question, bugs });
});

it('gives a link no say in the memory', () => {
  expect(formAt('#/attack?memory=4000').question).toEqual(usual.question);
});

it('says that it ignores a key only if the search does not read it', () => {
  const read = new Set<string>();
  const value = (name: string) => (read.add(name) && name === 'protocol' ? 'pbft' : null);
  readQuestion({ value, place: String, memory: 0 });
  const ignored = [...read, 'lairs'].filter((name) => route.ignored?.(`#/attack?${name}=1`));
  expect(ignored).toEqual(['memory', 'lairs']);
});

it('names what it cannot read, and asks the opening question', () => {
  expect(formAt('#/attack?replicas=99')).toEqual({
    ...opening,
    unread: expect.stringContaining('"replicas"'),
  });
});

it.each(opening.protocols)('keeps one liar too many when $id is chosen', ({ id }) => {
  const { question, tolerated } = formAt(route.hash(askedWith(opening, 'protocol', id)));
  expect(question).toMatchObject({ protocol: id, method: 'both' });
  expect(question.liars).toBe(Math.min(tolerated + 1, question.replicas - 2));
});

it('asks about a removed rule with no more liars than the protocol tolerates', () => {
  const bug = opening.bugs[0]?.id ?? '';
  const { question } = formAt(route.hash(askedWith(opening, 'bug', bug)));
  expect(question).toEqual({ ...usual.question, bugs: [bug] });
});
