/** The card of a message: what it shows in the lessons, how it marks a lie, and what it must not reveal. */
import { describe, expect, it } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import type { Card, CardRow } from '../../../src/session/inspection/card/card.ts';
import { playLessonText } from '../../support/course.ts';
import { good, openScenario } from '../../support/pages.ts';

/** Plays these lines as a lesson, and opens the run at their end. */
async function scene(lines: string) {
  const [step] = await playLessonText(`# A card\n## One\n${lines}\nsay: Look.`);
  const { session, to, card: id } = step.shot;
  const engine = createEngine();
  const { frame } = good(await engine.open({ kind: 'json', value: session }, 'inline', to));
  const card = async (hidesVerdict = false) => good(await engine.card(to, id ?? '', hidesVerdict));
  return { engine, frame, id: id ?? '', card };
}

/** A row as its signers, and the letters and replicas in it. */
function dataOf({ signers, parts }: CardRow): string {
  const inner = parts.flatMap((part) => {
    if (part.kind === 'replicas') return part.replicas.map(({ id }) => id).join('');
    return part.kind === 'value' ? (part.letter ?? '-') : [];
  });
  return `${signers.map(({ id }) => id).join('')}:${inner.join(' ')}`;
}

const rowsOf = (lines: Card['lines']) => lines.map(({ rows }) => rows.map(dataOf));

const FALSE_NEW_VIEW = `scenario: first-light
with: {"workload": {"clients": 2}}
until: R3 sends COMMIT
do: drop COMMIT to R0, R1, R2
until: R3 decides
do: cut c1 to R0
do: pay 40 USD from account 2 to account 1 by c1
do: {"do": "retry", "client": 1}
until: R1 gets REQUEST
do: time out R1, R2, R3
until: R1 sends NEW-VIEW
do: alter NEW-VIEW from R1 {"proposals.1": "c1/1"}
card: NEW-VIEW from R1 to R2`;

describe('a NEW-VIEW that lies', () => {
  it('shows the false proposal beside the honest one, with the reports that refute it', async () => {
    const { lines, lie, verdict } = await (await scene(FALSE_NEW_VIEW)).card();
    expect(rowsOf(lines)).toEqual([[':B'], ['12:A 012', '3:A 013']]);
    expect(lines.map(({ rows }) => rows.some((row) => row.isFalse))).toEqual([true, false]);
    expect(lines.map(({ honest }) => honest?.map(dataOf))).toEqual([[':A'], undefined]);
    expect(lie).toBe('altered');
    expect(verdict).toMatchObject({
      kind: 'refused',
      isForecast: true,
      reason: expect.stringMatching(/\bA\b/),
    });
  });

  it('is refused on arrival as the card foretold', async () => {
    const before = await (await scene(FALSE_NEW_VIEW)).card();
    const after = await (await scene(`${FALSE_NEW_VIEW}\ndo: deliver NEW-VIEW`)).card();
    expect(after.verdict).toEqual({ ...before.verdict, isForecast: false });
    expect(after.lines).toEqual(before.lines);
  });

  it('has a headline that names the value and its slot, and a board that does not vouch for it', async () => {
    const { engine, frame } = await scene(FALSE_NEW_VIEW);
    expect(frame.line?.sentence).toMatch(/^R1.*NEW-VIEW.* B .*slot 1/);
    const why = async (replica: number) =>
      good(await engine.whyCell(frame.cursor, replica, { name: 'slot 1', slot: 1 } as never)).event?.words;
    expect(await why(1)).toMatch(/^R1 lies/);
    expect(await why(3)).not.toMatch(/lies/);
  });

  it('judges nothing while a question is open', async () => {
    const veiled = await (await scene(FALSE_NEW_VIEW)).card(true);
    expect(rowsOf(veiled.lines)[0]).toEqual([':B']);
    expect(JSON.stringify(veiled)).not.toMatch(/"(lie|honest|isFalse|verdict)"/);
  });

  it('is unknown to a replica until it arrives, and then shows no honest version', async () => {
    const flying = await scene(FALSE_NEW_VIEW);
    await flying.engine.setLocalView(2, flying.frame.cursor);
    await expect(flying.card()).rejects.toThrow(/R2/);
    const { engine, frame, card } = await scene(`${FALSE_NEW_VIEW}\ndo: deliver NEW-VIEW`);
    await engine.setLocalView(2, frame.cursor);
    expect((await card()).verdict?.kind).toBe('refused');
    expect(JSON.stringify(await card())).not.toMatch(/"(lie|honest|isFalse)"/);
    await engine.setLocalView(1, frame.cursor);
    expect(await card()).toMatchObject({ verdict: { kind: 'other' }, compared: [] });
    await engine.setLocalView(3, frame.cursor);
    await expect(card()).rejects.toThrow(/R3/);
  });
});

it('marks a forged signature, but not while a question is open', async () => {
  const { card } = await scene(`scenario: first-light
do: make R0 tell {"lies": [{"type": "PRE-PREPARE", "versions": [{"to": [1], "edits": {"digest": "forged"}}]}]}
until: R0 sends PRE-PREPARE
card: PRE-PREPARE to R1`);
  expect((await card()).lines[0]?.rows[0]?.parts[0]).toMatchObject({ isForged: true });
  expect(JSON.stringify(await card(true))).not.toContain('isForged');
});

it('shows the replies that a client compares, and the true result beside a false one', async () => {
  const { card } = await scene(`scenario: first-light
do: make R0 garbage-replies
until: everybody has executed slot 1
do: deliver REPLY from R0
card: REPLY from R0`);
  const { lines, compared } = await card();
  expect(rowsOf(compared)).toEqual([['0:'], ['123:']]);
  expect(lines[0]?.honest?.[0]?.parts).toEqual(compared[1]?.rows[0]?.parts);
  expect(lines[0]?.rows[0]).toMatchObject({ isFalse: true, parts: compared[0]?.rows[0]?.parts });
});

it('has the rival of a liar in the tree while its proposal is on its way', async () => {
  const { frame, card } = await scene(
    'scenario: jolteon-proof-holds\nuntil: R3 sends PROPOSE\ncard: PROPOSE from R3',
  );
  const [rival, parent] = (await card()).lines.map(({ rows }) => rows[0].parts[0].digest);
  expect(frame.board.blocks).toContainEqual(expect.objectContaining({ id: rival, parent, place: 4 }));
});

it('counts the receiver’s own vote among those that it compares, and marks no honest message', async () => {
  const { card } = await scene('scenario: first-light\nuntil: R1 gets PREPARE\ncard: PREPARE from R2 to R1');
  expect(rowsOf((await card()).compared)).toEqual([['123:A']]);
  expect((await card()).lie).toBeUndefined();
});

it('opens only what the viewer has received while a liar is hidden, and marks no lie', async () => {
  const { engine } = await openScenario('hidden-liar', 0);
  const { frame } = good(await engine.move(0, { kind: 'event', target: 120 }));
  let shown = 0;
  for (const viewer of [0, 1, 2, 3]) {
    await engine.setLocalView(viewer, frame.cursor);
    for (const id of ['r0>1', 'r1>0', 'r2>3', 'r3>2'].flatMap((link) =>
      [1, 2, 3].map((n) => `${link}#${n}`),
    )) {
      const card = await engine.card(frame.cursor, id, false);
      if ('problem' in card) continue;
      shown++;
      expect(card.to).toBe(viewer);
      expect(JSON.stringify(card)).not.toMatch(/"(lie|honest|isFalse)"/);
      expect(card.compared.flatMap(({ rows }) => rows.flatMap((row) => row.signers))).not.toContainEqual({
        id: viewer,
      });
    }
  }
  expect(shown).toBeGreaterThan(4);
});

describe('the line card:', () => {
  const lesson = (lines: string) =>
    playLessonText(`# A card\n## One\nscenario: first-light\nuntil: R0 sends PRE-PREPARE\n${lines}`);

  it('lasts through the answers of its step, and no longer', async () => {
    const question = 'ask: Well?\n- Yes\n- No\n  card: none\nright if: R0 leads\nexplain: So.';
    const [first, second] = await lesson(
      `card: PRE-PREPARE to R2 with board\nsay: Look.\n${question}\n## Two\nsay: On.`,
    );
    const shots = [first?.shot, ...(first?.answers ?? []).map(({ shot }) => shot), second?.shot];
    expect(shots.map((shot) => `${shot?.card} ${shot?.show}`)).toEqual([
      'r0>2#1 board',
      'r0>2#1 board',
      'null both',
      'null both',
    ]);
  });

  it('puts its message into focus, and points at no cell of the board that it hides', async () => {
    const [step] = await lesson('card: PRE-PREPARE to R2\nsay: R0 holds A.');
    expect(step.shot.focus.marks).toMatchObject({
      'message r0>2#1': true,
      'endpoint 2': true,
      'endpoint 3': false,
    });
    expect(Object.keys(step.shot.focus.marks).join()).not.toContain('cell');
  });

  it.each([
    ['card: COMMIT', /5.*COMMIT/],
    ['card: PREPAER', /5.*PREPAER/],
    ['card: the proposal', /5.*the proposal/],
    ['card: PRE-PREPARE to R9', /5.*R9/],
    ['view: R1\ncard: PRE-PREPARE to R2', /6.*R1/],
  ])('refuses %j with its line', async (lines, problem) => {
    const found = await lesson(`${lines}\nsay: Look.`).catch((error: Error) => error.message);
    for (const part of problem.source.split('.*')) expect(found).toContain(part);
  });
});
