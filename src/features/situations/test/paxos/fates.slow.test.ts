/** Unknown cells, ballot 0, crashes and the fates of a value. The real replicas confirm every "yes". */
import { describe, expect, it } from 'vitest';
import { askSituation } from '../../service/ask.ts';

/** Each row has its three cells, and then perhaps the word "down". */
function ask(text: string, bugs: string[] = []) {
  const lines = text.split('; ').map((line) => line.split(' '));
  const down = lines.flatMap((cells, row) => (cells[3] === 'down' ? row : []));
  return askSituation({ protocol: 'paxos', rows: lines.map((cells) => cells.slice(0, 3)), down, bugs });
}

async function askFate(text: string, value: string, bugs: string[] = []) {
  const { name, answers } = await (await ask(text, bugs)).value.fate(`lose-${value}`);
  return { name, ...Object.fromEntries(answers.map((answer) => [answer.kind, answer])) };
}

describe('unknown cells', () => {
  it.each([
    ['? ? ?; ? ? ?; ? ? ?', '- - -; - - -; - - -'],
    ['5 ? ?; ? ? ?; ? ? ?', '5 - -; - - -; - - -'],
    ['? 3 ?; ? ? ?; ? ? ?', '3 3 A; 3 - -; - - -'],
    ['? ? X; ? ? ?; ? ? ?', '1 1 X; 1 - -; - - -'],
    ['5 - ?; 5 ? -; - ? ?', '5 - -; 5 - -; - - -'],
    ['3 3 ?; 3 3 X; ? ? ?', '3 3 X; 3 3 X; - - -'],
    ['? ? X; 2 2 Y; 2 2 Y', '1 1 X; 2 2 Y; 2 2 Y'],
    ['3.1 3.1 X; ? ? ?; 1 - -', '3.1 3.1 X; 3.1 - -; 1.0 - -'],
  ])('fills in %s as %s, which can happen too', async (text, expected) => {
    const { answer, filled } = (await ask(text)).value.report.reachable;
    expect([answer, filled.rows.map((cells) => cells.join(' ')).join('; ')]).toEqual(['yes', expected]);
    expect((await ask(expected)).value.report.reachable.answer).toBe('yes');
  });

  it.each([
    ['5 5 ?; 1 ? ?; 1 ? ?', 'no-majority'],
    ['1 1 X; 2 1 ?; ? 2 Y', 'chosen-stays'],
    ['? ? X; ? ? Y; ? ? Z', 'too-many-values'],
    ['? ? X; 1 1 Y; 1 1 Y', 'one-value'],
  ])('rules out %s by %s', async (text, argument) => {
    expect((await ask(text)).value.report.reachable).toMatchObject({ answer: 'no', argument });
  });

  it.each([
    ['1 1 X; 1 1 X; ? ? ?', ['X']],
    ['2 1 X; 2 2 X; ? ? ?', ['X']],
    // The third acceptor may hold another value from ballot 2.
    ['3 1 X; 3 3 X; ? ? ?', []],
    ['? ? X; ? ? X; ? ? X; ? ? X; ? ? X; ? ? X; ? ? X', ['X']],
    ['? ? X; ? ? X; ? ? X; ? ? X; ? ? X; ? ? X; ? ? ?', []],
  ])('in %s, the safe values are %j', async (text, safe) => {
    const { report, answer } = (await ask(text)).value;
    expect(report.facts.safe).toEqual(safe);
    expect((await answer('lose-X')).answer).toBe(safe.length > 0 ? 'no' : 'yes');
  });

  it('gives no ballot two values, even if promises are forgotten', async () => {
    const { report } = (await ask('? ? X; 4 3 ?; 4 ? ?; ? ? ?; 4 3 Y', ['promise-forgotten'])).value;
    expect(report.reachable.answer).toBe('yes');
  });

  it.each([
    ['? 3 -', 2],
    ['? - X', 1],
  ])('refuses %s, and points at the missing cell', async (text, column) => {
    expect(await ask(text)).toMatchObject({ ok: false, place: { row: 0, column } });
  });
});

describe('ballot 0', () => {
  it.each([
    ['0 0 -; 0 0 -; 0 0 -', 'yes'],
    ['0 0 X; 0 - -; - - -', 'yes'],
    ['0 ? X; 0 ? ?; 0 ? ?', 'yes'],
    ['1 0 X; 1 0 X; 1 1 Y', 'no'],
    ['0 0 X; 1 0 -; 1 1 Y', 'yes'],
    ['1 1 X; 0 0 -; 0 0 -', 'no'],
  ])('answers %s with %s', async (text, answer) => {
    expect((await ask(text)).value.report.reachable.answer).toBe(answer);
  });

  it('is named as the user wrote it', async () => {
    expect((await askFate('0 0 X; 0 0 X; - - -', 'X')).loss.headline).toContain('ballot 0');
  });
});

describe('acceptors that are down', () => {
  it('crash at the end of the run', async () => {
    const { run } = (await ask('1 1 X down; 1 - -; - - -')).value.report.reachable;
    expect(run.session.session.scenario.commands.at(-1)).toMatchObject({ do: 'crash', replica: 0 });
  });

  it('report nothing to the next leader', async () => {
    const { facts } = (await ask('1 1 X; 2 2 Y down; 2 - -')).value.report;
    expect(facts).toEqual({ proposable: ['X'], newValue: false, safe: ['X'] });
  });

  it('can leave too few for a majority', async () => {
    const { answer } = (await ask('1 1 X down; 1 - - down; - - -')).value;
    expect(await answer('new-value')).toMatchObject({ answer: 'no', argument: 'no-quorum-up' });
  });

  it('do not save the rival of a value that was chosen before', async () => {
    expect((await askFate('1 1 X; 2 2 Y down; 2 2 Y down', 'X')).loss.answer).toBe('yes');
  });
});

describe('the fate of Y', () => {
  const CHOSEN = '5 5 X; 5 5 X; 5 5 X';

  it.each([
    ['1 1 Y; 1 1 Y; - - -', 'safe', 'yes', 'yes'],
    ['2 1 Y; 2 2 Y; 2 - -', 'safe', 'yes', 'yes'],
    ['1 1 Y; 1 - -; - - -', 'open', 'no', 'yes'],
    ['3 1 Y; 2 2 X; 3 3 Y', 'open', 'no', 'yes'],
    ['1 1 Y; 1 ? ?; - - -', 'open', 'yes', 'yes'],
    ['1 1 Y; 2 2 X; 2 2 X', 'doomed', 'no', 'no'],
    // The ACCEPT of ballot 3 may still reach the last acceptor.
    [`${CHOSEN}; 3 3 Y; 3 - -`, 'doomed', 'no', 'yes'],
    [`${CHOSEN}; 3 3 Y; ? ? ?`, 'doomed', 'no', 'yes'],
    // The last acceptor may have begun ballot 4, and still wait for the promises.
    [`${CHOSEN}; 4 3 Y; 4 - -`, 'doomed', 'no', 'yes'],
    [`${CHOSEN}; 3 3 Y; 5 - -`, 'doomed', 'no', 'no'],
    [`${CHOSEN}; 3 3 Y; 3 - - down`, 'doomed', 'no', 'no'],
    // If the first acceptor accepts Y again in ballot 3, a later leader may have to adopt it.
    ['3 1 Y; 5 2 X; 5 4 X; 5 4 X; 5 - -', 'doomed', 'no', 'yes'],
  ])('in %s is %s; executed: %s; still accepted: %s', async (text, name, executed, accept) => {
    const fate = await askFate(text, 'Y');
    expect([fate.name, fate.executed.answer, fate.accept.answer]).toEqual([name, executed, accept]);
  });

  it.each([
    ['reports-ignored', '3 3 Y; 3 2 X; 3 - -', 'executed', 'yes'],
    ['lowest-ballot', '3 2 X; 4 3 X; 4 4 Y', 'commit', 'yes'],
    ['promise-ignored', '1 1 Y; 2 2 X; 2 2 X', 'accept', 'yes'],
    ['promise-forgotten', '1 1 Y; 2 2 X; 2 2 X', 'accept', 'yes'],
    ['promise-not-raised', '1 1 Y; 2 2 X; 2 2 X', 'accept', 'no'],
  ])('with %s, in %s, has for %s the answer %s', async (bug, text, kind, answer) => {
    expect((await askFate(text, 'Y', [bug]))[kind].answer).toBe(answer);
  });

  it('shows the majority that cannot avoid a chosen rival', async () => {
    const { commit } = await askFate(`${CHOSEN}; 3 3 Y; 3 - -`, 'Y');
    expect(commit.groups.map(({ rows }) => rows.join(''))).toEqual(['012', '034']);
  });
});
