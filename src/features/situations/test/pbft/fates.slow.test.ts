/** Unknown cells, replicas that are down, unnamed liars and fates. The real replicas confirm every "yes". */
import { beforeAll, describe, expect, it } from 'vitest';
import { loadPack } from '../../../../assembly/on-demand/load.ts';
import { solver } from '../../protocols/pbft/solver.ts';
import { confirmClaim } from '../../service/confirm.ts';

const PHASES = { pp: 'pre-prepared', p: 'prepared', c: 'committed' };

/** Semicolons separate the rows, and commas the views. A row that begins with "down" is down. */
function solve(text, bugs = []) {
  const lines = text.split(';').map((line) => line.trim());
  const toCell = (cell) => cell.trim().replace(/^(pp|p|c)(?= )/, (short) => PHASES[short]);
  const rows = lines.map((line) =>
    line === 'lies' ? ['lies'] : ['', ...line.replace('down', '').split(',').map(toCell)],
  );
  const down = lines.flatMap((line, id) => (line.startsWith('down') ? id : []));
  const situation = { protocol: 'pbft', rows, bugs, down };
  const solution = solver.solve(situation);
  const question = (id) => solution.questions.find((each) => each.id === id);
  const confirm = (claim) => confirmClaim(situation, claim);
  async function verdict(claim) {
    const { answer, argument, reason, groups } = await confirm(claim);
    if (answer === 'no') expect(groups).toHaveLength(2);
    return argument ?? (answer === 'yes' ? answer : reason);
  }
  return { ...solution, question, confirm, verdict };
}

beforeAll(() => loadPack('pbft'));

describe('unknown cells', () => {
  it.each([
    ['?,?,?; ?,?,?; ?,?,?; ?,?,?', 1],
    ['?,?,?; p m,?,?; ?,?,?; ?,?,?', 1],
    ['?,?,?; ?,p m,?; ?,?,?; -,-,-', 2],
    ['lies; pp A,?; ?,?; ?,?', 1],
    ['?,?,?; p A; pp A; pp A', 1],
    // One unknown cell that the user has written down makes its view count.
    ['pp A,?; pp A; -; -', 2],
    ['pp A,,?; pp A; -; -', 3],
  ])('%s can happen, and has %i views', async (text, views) => {
    const { reachable, facts, verdict } = solve(text);
    expect([await verdict(reachable), facts.nextView]).toEqual(['yes', views]);
    expect(reachable.filled.rows.flat()).not.toContain('?');
    const again = solver.solve({ rows: reachable.filled.rows, bugs: [] }).reachable;
    expect([again.answer, again.filled]).toEqual(['yes', undefined]);
  });

  it('fills in only what the run needs', () => {
    const { rows, condition } = solve('?,?,?; p m,?,?; ?,?,?; ?,?,?').reachable.filled;
    expect(rows.map((row) => row[1])).toEqual(['pre-prepared m', 'prepared m', 'pre-prepared m', 'nothing']);
    expect(condition.match(/R\d|view/g)).toEqual(['R0', 'R2']);
  });

  it('finds no way in which the leader of view 1 ignores its own certificate', async () => {
    const { reachable, verdict } = solve("?,?,?; p m,?,?; ?,p m',?; ?,?,?");
    expect(await verdict(reachable)).toBe('own-certificate');
  });
});

describe('mistakes', () => {
  it.each(['prepared', 'pp', 'view1', 'in', 'and', 'lies', 'nothing', 'unknown'])(
    'refuses a value called %s',
    (name) => {
      const rows = [[], ['', `prepared ${name}`], [], []];
      expect(solver.solve({ rows, bugs: [] })).toMatchObject({ found: name, place: { row: 1, column: 1 } });
    },
  );

  it('refuses a liar that is down', () => {
    const rows = [[], ['lies'], [], []];
    expect(solver.solve({ rows, bugs: [], down: [1] }).place).toEqual({ row: 1, column: 0 });
  });
});

describe('replicas that are down', () => {
  it('ends the run with a crash', async () => {
    const { reachable, confirm } = solve('down ?,?,?; p A; pp A; pp A');
    const { run } = await confirm(reachable);
    expect(run.session.session.scenario.commands.at(-1)).toMatchObject({ do: 'crash', replica: 0 });
  });

  it('leaves them out of every quorum', () => {
    expect(solve('pp A; p A; pp A; pp A').facts.safe).toEqual([]);
    const { facts, question } = solve('down ?,?,?; p A; pp A; pp A');
    expect(facts.safe).toEqual(['A']);
    const { groups } = question('lose-A').solve();
    expect(groups.map(({ rows }) => rows)).toEqual([[1], [1, 2, 3]]);
  });

  it('lets the next replica lead', async () => {
    const { facts, notes, question, verdict } = solve('pp A; down p A; pp A; -');
    expect(facts).toMatchObject({ nextView: 2, nextLeader: 2 });
    expect(notes.findIndex(({ canLead }) => canLead)).toBe(2);
    expect(await verdict(question('propose-B').solve())).toBe('yes');
  });

  it.each(['down pp A; down pp A; p A; -', 'down pp A; down; down; down'])(
    'has no leader in %s',
    async (text) => {
      const { reachable, notes, question, verdict } = solve(text);
      expect(await verdict(reachable)).toBe('yes');
      expect(notes.some(({ canLead }) => canLead)).toBe(false);
      expect(await verdict(question('propose-A').solve())).toBe('no-quorum');
    },
  );
});

describe('unnamed liars', () => {
  it.each([
    ['p A; p A; pp A; -', { rows: [0, 1, 2, 3], max: 1 }],
    ['p A; p A; pp A; down', { rows: [0, 1, 2], max: 1 }],
    ['p A; p A; pp A; lies', undefined],
    ['pp A; -; -; -; lies', { rows: [0, 1, 2, 3], max: 1 }],
  ])('names the suspects of %s', (text, suspects) => {
    expect(solve(text).suspects).toEqual(suspects);
  });

  it('loses a value that two replicas have prepared if one of them lies', async () => {
    const { question, verdict } = solve('p A; p A; pp A; -');
    const loss = question('lose-A');
    expect(loss.solve()).toMatchObject({ answer: 'no', reason: expect.stringContaining('lies') });
    const verdicts = [];
    for (const liar of [0, 1, 2, 3]) verdicts.push(await verdict(loss.fate.loseWith([liar])));
    expect(verdicts).toEqual(['yes', 'yes', 'new-view-quorum', 'new-view-quorum']);
  });

  it.each([
    'p A; p A; p A; ?',
    '?,p A; ?,p A; ?,?; ?,p A',
    'p A,?; p A,?; p A,?; p A,?; ?,pp A',
    'p A; p A; p A; p A; ?; ?',
    '?,?; ?,?; ?,p A; ?,p A; ?,p A; ?,p A; ?,p A',
  ])('keeps the value that a whole quorum has prepared in %s', (text) => {
    const { suspects, question } = solve(text);
    const { rows, max } = suspects;
    const pairs = max > 1 ? rows.flatMap((a) => rows.filter((b) => b > a).map((b) => [a, b])) : [];
    for (const liars of [...rows.map((id) => [id]), ...pairs])
      expect(question('lose-A').fate.loseWith(liars).answer, `${liars}`).toBe('no');
  });
});

describe('can A be lost, be committed, and have been executed?', () => {
  it.each([
    ['pp A; p A; pp A; -', [], 'yes', 'yes', 'not-committed'],
    ['?; p A; ?; ?', [], 'yes', 'yes', 'yes'],
    ['p A; p A; ?; -', [], 'new-view-quorum', 'yes', 'yes'],
    ['p A; pp A; ?; -', [], 'yes', 'yes', 'not-committed'],
    ['c A; ?; ?; ?', [], 'commit-survives', 'yes', 'yes'],
    ['down c A; down ?; ?; ?; ?; ?; ?', [], 'commit-survives', 'yes', 'yes'],
    ['p A,pp B; ?,p B; ?,p B; ?,?', [], 'yes', 'new-view-quorum', 'not-committed'],
    ['pp A,?; ?,c B; ?,?; ?,?', [], 'yes', 'commit-survives', 'not-committed'],
    ['lies; pp A; p B; p B', [], 'yes', 'new-view-quorum', 'not-committed'],
    // The first two replicas that are asked for the request are down.
    ['down ?; down ?; p A; ?; ?; ?', [], 'new-view-quorum', 'yes', 'yes'],
    // Views 2 and 3 must fail before the liar leads.
    ['lies; down ?,p A; -,?; -,p A', ['new-view-unchecked'], 'yes', 'yes', 'yes'],
    // Only R0 could bring A back.
    ['p A; pp A,p B; pp A,pp B; -,pp B', [], 'yes', 'yes', 'not-committed'],
    ['down p A; pp A,p B; pp A,pp B; -,pp B', [], 'yes', 'new-view-quorum', 'not-committed'],
    ['down pp A; down pp A; p A; -', [], 'no-quorum', 'no-quorum', 'not-committed'],
    ['down ?; down ?; p A; ?', [], 'no-quorum', 'yes', 'yes'],
    ['down pp A; down ?,c B; ?,?; ?,?', [], 'yes', 'no-quorum', 'not-committed'],
    ['pp A; p A; pp A; -', ['no-commit-phase'], 'yes', 'yes', 'yes'],
    ['p A; pp A; ?; -', ['short-commit-quorum'], 'yes', 'yes', 'yes'],
    ['lies; pp A; p B; p B', ['new-view-unchecked'], 'yes', 'yes', 'not-committed'],
  ])('%s %s', async (text, bugs, ...expected) => {
    const { question, verdict } = solve(text, bugs);
    const loss = question('lose-A');
    const verdicts = [];
    for (const each of [loss, loss.fate.commit, loss.fate.executed])
      verdicts.push(await verdict(each.solve()));
    expect(verdicts).toEqual(expected);
  });
});
