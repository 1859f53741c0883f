/** States of Tendermint whose answers follow from Algorithm 1. Every "yes" is confirmed by a real run. */
import { describe, expect, it } from 'vitest';
import { solver } from '../../protocols/tendermint/solver.ts';
import { askSituation, parseSituation } from '../../service/ask.ts';

/** A row is `lies`, `?`, or a lock, a valid value and a decision, as in `X0 Y1 -`. */
function toCells(text) {
  if (text === 'lies') return [text];
  const [lock, valid = '?', decision = '?'] = text.split(' ');
  return ['', lock[0], lock.slice(1), valid[0], valid.slice(1), decision];
}

function toSituation(text, more = {}) {
  return { protocol: 'tendermint', rows: text.split(', ').map(toCells), bugs: [], ...more };
}

async function ask(text, more) {
  return (await askSituation(toSituation(text, more))).value;
}

async function askExample(id) {
  const { text } = solver.form.examples.find((example) => example.id === id);
  return (await askSituation((await parseSituation(text, 'tendermint')).value)).value;
}

const rowsOf = (places) => places.map(({ row }) => row);

/** The name of a fate, and each kind of its questions with the answer or the argument of a "no". */
async function findFate(asked, value) {
  const { name, answers } = await asked.fate(`lose-${value}`);
  for (const { answer, groups } of answers) if (answer === 'no') expect(groups).toHaveLength(2);
  return {
    name,
    ...Object.fromEntries(answers.map(({ kind, answer, argument }) => [kind, argument ?? answer])),
  };
}

describe('whether a state can happen', () => {
  it.each([
    ['nothing has happened', '- - -, - - -, - - -, - - -'],
    ['a polka comes too late for a lock', '- X0 -, - - -, - - -, - - -'],
    ['all are locked, and nobody has decided', 'X0 X0 -, X0 X0 -, X0 X0 -, X0 X0 -'],
    ['each round locks another value', 'X0, -, -, Y1, -, -, Z2'],
    ['a later polka opens two locks', 'X0 Y2 -, -, Y2, Y1, -, X0 Y2 -, -'],
    ['a replica decides after a later round', 'X1 X1 X, X1, X0, -'],
    ['the decision is from a round that the table does not name', 'X0 X0 Y, ?, ?, ?'],
    ['two liars split four replicas', 'lies, lies, X0 X0 X, Y0 Y0 Y'],
  ])('yes: %s', async (_, text) => {
    expect((await ask(text)).report.reachable.answer).toBe('yes');
  });

  it.each([
    ['lock-is-valid', 'X1 X0, -, -, -'],
    ['lock-is-valid', 'X0 -, -, -, -'],
    ['one-polka', 'lies, X0, Y0, -'],
    ['one-proposal', 'X0, Y0, lies, lies'],
    ['agreement', '? ? X, ? ? Y, lies, ?'],
    ['precommit-quorum', 'X0 X0 X, X0, -, -'],
    ['decision-locks', 'X0 X0 X, Y1, ?, X0'],
    ['locks', 'X0, lies, X0, Y1'],
    ['valid-value', '-, X0, Y1, -'],
    ['round-decides', 'X0 X1, X0, X0, X0'],
    ['no-history', 'X0, X0, Y?, -'],
  ])('no: %s in %s', async (argument, text) => {
    const { reachable } = (await ask(text)).report;
    expect(reachable).toMatchObject({ answer: 'no', argument });
    expect(reachable.marks.clash.length).toBeGreaterThan(0);
  });

  it('does not say no if further rounds might help', async () => {
    expect((await ask('X?, Y?, Z?, W?')).report.reachable.answer).toBe('unknown');
  });

  it('fills in the unknown cells with a table that can happen, too', async () => {
    const { filled } = (await ask('- - X, ?, ?, ?')).report.reachable;
    expect(filled.rows.map((cells) => cells.slice(1, 3).join(''))).toEqual(['--', 'X0', 'X0', 'X0']);
    const again = (await askSituation({ ...toSituation('?'), rows: filled.rows })).value.report.reachable;
    expect([again.answer, again.filled]).toEqual(['yes', undefined]);
    expect((await ask('?, ?, ?, ?')).report.reachable.answer).toBe('yes');
  });

  it('lets another replica begin only if the names give no order', async () => {
    const text = 'lies, X0, Y1, Y1';
    expect((await ask(text)).report.reachable.argument).toBe('valid-value');
    const asked = await ask(text, { names: ['A', 'B', 'C', 'D'] });
    expect(asked.report.reachable.answer).toBe('yes');
    expect(asked.report.facts).toMatchObject({ nextRound: 2, nextLeader: 3, safe: ['Y'] });
    expect(rowsOf((await asked.answer('prevote-Y')).marks.agrees)).toEqual([1, 2, 3]);
  });

  it.each([
    ['X1.5', 2],
    ['X-', 2],
    ['-1', 2],
    ['X0 %0', 3],
  ])('refuses the row %s at its cell', async (row, column) => {
    expect(await askSituation(toSituation(`-, ${row}, -, -`))).toMatchObject({
      ok: false,
      place: { row: 1, column },
    });
  });
});

describe('the examples', () => {
  it('two locks: the later value is safe, and the earlier one doomed', async () => {
    const asked = await askExample('two-locks');
    expect(asked.report.facts).toEqual({
      nextRound: 2,
      nextLeader: 2,
      safe: ['Y'],
      decidable: ['Y'],
      newValue: false,
    });
    expect(await findFate(asked, 'Y')).toEqual({
      name: 'safe',
      loss: 'locks',
      commit: 'yes',
      executed: 'yes',
    });
    expect(await findFate(asked, 'X')).toMatchObject({
      name: 'doomed',
      commit: 'locks',
      executed: 'later-polka',
    });
  });

  it('a lock opens for a later polka, by line 29', async () => {
    const asked = await askExample('lock-opens');
    const answer = await asked.answer('prevote-Y');
    expect(rowsOf(answer.marks.agrees)).toEqual([0, 1, 2, 3]);
    expect(answer.reason).toContain('line 29');
    expect(asked.report.notes[0].detail).toContain('Y');
    expect((await asked.answer('prevote-X')).argument).toBe('valid-value');
  });

  it('a decided value is safe', async () => {
    const fate = await findFate(await askExample('one-decision'), 'X');
    expect(fate).toEqual({ name: 'safe', loss: 'decision-locks', commit: 'yes', executed: 'yes' });
  });

  it('f + 1 locks are safe only if none of them is a lie', async () => {
    const { name, answers } = await (await askExample('unnamed-liar')).fate('lose-X');
    expect(name).toBe('safe');
    expect(answers[0].groups[0].rows).toEqual([0, 1]);
    expect(answers[1]).toMatchObject({ kind: 'liars', answer: 'yes', liars: [0] });
  });

  it('two locks block the polka of another value', async () => {
    expect((await askExample('blocked-polka')).report.reachable.argument).toBe('locks');
  });
});

describe('what can follow', () => {
  it('one lock refuses a new value by line 23, but cannot stop it', async () => {
    const asked = await ask('X0 X0 -, - - -, - - -, - - -');
    const { marks, reason } = await asked.answer('prevote-new');
    expect([rowsOf(marks.agrees), rowsOf(marks.refuses)]).toEqual([[1, 2, 3], [0]]);
    expect(reason).toContain('line 23');
    expect(await findFate(asked, 'X')).toMatchObject({ name: 'open', executed: 'precommit-quorum' });
  });

  it('a liar can open two locks with a polka that nobody saw', async () => {
    expect((await findFate(await ask('X0 X0 -, lies, X2 X2 -, - - -'), 'X')).loss).toBe('yes');
    expect((await findFate(await ask('X0 X0 -, - - -, X2 X2 -, - - -'), 'X')).loss).toBe('locks');
  });

  it('three locks survive any liar', async () => {
    expect((await findFate(await ask('X0, X0, X0, -'), 'X')).liars).toBe('locks');
  });

  it('a value has not been decided if every row says so', async () => {
    expect((await findFate(await ask('X0 X0 -, X0 X0 -, X0 X0 -, - - -'), 'X')).executed).toBe('not-decided');
  });

  it('four locks end the height in their own round', async () => {
    const asked = await ask('X0 X0 -, X0 X0 -, X0 X0 -, X0 X0 -');
    expect((await asked.answer('prevote-X')).argument).toBe('round-decides');
    expect(await findFate(asked, 'X')).toMatchObject({ name: 'safe', commit: 'yes' });
  });

  it('a leader proposes a new value in its second turn', async () => {
    const asked = await ask('- - -, - X0 -, - X0 -, - X0 -');
    expect((await asked.answer('lose-X')).answer).toBe('yes');
  });

  it('a replica that is down neither leads nor votes', async () => {
    const asked = await ask('X0 X0 -, - - -, - - -, - - -', { down: [1] });
    expect(asked.report.facts).toMatchObject({ nextRound: 2, nextLeader: 2, safe: ['X'], newValue: false });
    expect(asked.report.reachable.run.session.session.scenario.commands).toContainEqual(
      expect.objectContaining({ do: 'crash', replica: 1 }),
    );
    expect(await findFate(asked, 'X')).toMatchObject({ loss: 'locks', commit: 'yes', restart: 'yes' });
  });

  it('without a quorum that is up, only old PRECOMMITs can still decide', async () => {
    const down = [0, 1];
    expect((await findFate(await ask('X0 X0 -, - - -, - - -, - - -', { down }), 'X')).commit).toBe(
      'no-quorum',
    );
    expect((await findFate(await ask('X0 X0 -, X0 X0 -, X0 X0 -, - - -', { down }), 'X')).commit).toBe('yes');
  });
});

describe('dropped rules', () => {
  it.each([
    ['no-lock', 'X0 X0 X, Y1 Y1 Y, Y1, Y1'],
    ['polka-unchecked', 'X0 X0 X, lies, Y1 Y1 Y, Y1'],
    ['lock-forgotten', 'X0 X0 X, Y1 Y1 Y, Y1, Y1'],
    ['lock-forgotten', 'Y2 Y2 X, X0 X0 -, Y2 Y2 -, lies'],
    ['short-precommit-quorum', 'X0 X0 X, Y1 Y1 Y, Y1, lies'],
    ['new-value-always', '-, X0, Y1, -'],
  ])('%s allows %s', async (bug, text) => {
    expect((await ask(text)).report.reachable.answer).toBe('no');
    expect((await ask(text, { bugs: [bug] })).report.reachable.answer).toBe('yes');
  });

  it.each([
    ['late-polka-ignored', '- X0, -, -, -'],
    ['current-round-only', 'X0 X1 X, X0, X0, -'],
  ])('%s forbids %s', async (bug, text) => {
    expect((await ask(text)).report.reachable.answer).toBe('yes');
    expect((await ask(text, { bugs: [bug] })).report.reachable.answer).toBe('no');
  });

  it.each([
    ['no-lock', 'yes'],
    ['polka-unchecked', 'yes'],
    ['lock-forgotten', 'yes'],
    ['lock-before', 'no'],
  ])('with %s, the loss of a decided value is a %s', async (bug, answer) => {
    const asked = await ask('X0 X0 X, X0 X0 -, lies, - - -', { bugs: [bug] });
    expect((await asked.answer('lose-X')).answer).toBe(answer);
  });

  it.each(['- X0 -, X0 X0 -, X0 X0 -, X0 X0 -', '? ? X, Y?, ?, ?, ?, ?, ?'])(
    'a leader can forget its valid value in %s',
    async (text) => {
      const asked = await ask(text, { bugs: ['lock-forgotten'] });
      expect((await asked.answer('lose-X')).answer).toBe('yes');
    },
  );
});

describe('what an answer tells', () => {
  it.each([
    ['X0 X0 X, X1, X1, -', [], ['prevote', 'prevote', 'decides']],
    ['X0 X0 X, Y1, Y1, Y1', ['lock-forgotten'], ['prevote', 'restart', 'prevote', 'decides']],
  ])('the steps of %s stand in the order of the run', async (text, bugs, steps) => {
    const { reason } = (await ask(text, { bugs })).report.reachable;
    expect(reason.match(/prevote|restart|decides/g)).toEqual(steps);
  });

  it('a no names its rounds if a lock could be from a later one', async () => {
    const { answers } = await (await ask('X2, Y?, -, ?')).fate('lose-Y');
    expect(answers.at(-1).reason.match(/round \d/g)).toEqual(['round 0', 'round 2']);
  });

  it('a no names the order that it assumes after a stated leader', async () => {
    const asked = await ask('-, -, X0, Y1', { names: [...'ABCD'], details: { leads: ['', '0', '', ''] } });
    expect(asked.report.reachable.reason.match(/\b[A-D]\b/g).slice(-4)).toEqual([...'BCDA']);
  });

  it('a new value has the name of no replica', async () => {
    const { run } = await (await ask('a0, -, -, -', { names: [...'WXYZ'] })).answer('lose-a');
    expect(run.session.session.scenario.workload.names).toEqual(['a', 'V']);
  });
});
