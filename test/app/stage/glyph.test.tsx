/** A replica on the ring: its role, its votes, its lock and its timer, as words and as forms. */

import { describe, expect, it } from 'vitest';
import { ReplicaGlyphView } from '../../../src/app/stage/glyphs/replica.tsx';
import { replicaLines } from '../../../src/app/stage/glyphs/replica-lines.ts';
import { drawTimers, runningTimer, shownTimer } from '../../../src/app/stage/glyphs/timers.ts';
import { shownVotes, votesLine } from '../../../src/app/stage/glyphs/votes.ts';
import { PALETTES } from '../../../src/app/theme/tokens.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import type { ReplicaGlyph } from '../../../src/core/kernel/present.ts';
import type { Frame, ReplicaFrame } from '../../../src/session/frames/frame.ts';
import { phaseWord } from '../../../src/session/frames/text/glyphs.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { markup } from '../../support/app/render.ts';
import { saidBeside, tellingOf } from '../../support/app/ring-words.ts';
import { good, openScenario } from '../../support/pages.ts';

/** R0 leads view 0, and R1 is prepared. */
const VOTING = scriptedFrame(16);

function changeReplica(
  id: number,
  replica: Partial<ReplicaFrame>,
  glyph: Partial<ReplicaGlyph> = {},
  frame = VOTING,
): Frame {
  const change = (before: ReplicaFrame) => ({
    ...before,
    glyph: before.glyph && { ...before.glyph, ...glyph },
    ...replica,
  });
  return { ...frame, replicas: frame.replicas.map((other) => (other.id === id ? change(other) : other)) };
}

function drawn(frame: Frame, id: number, layout = stageLayout(4, 1, 650, 350)) {
  const props = { layout, telling: tellingOf(frame), said: '', selected: false, tabbable: false };
  return markup(
    <svg aria-hidden="true">
      <ReplicaGlyphView replica={frame.replicas[id] as ReplicaFrame} {...props} />
    </svg>,
  );
}

const rolesIn = (frame: Frame) => saidBeside(frame, { unused: ['votes'] }).map(([role]) => role);

describe('a role', () => {
  it('is named unless it is follower, and two views can each have a leader', async () => {
    const frame = changeReplica(3, {}, { role: 'scribe' }, changeReplica(2, {}, { view: 2, leaders: [2] }));
    expect(rolesIn(frame)).toEqual(['leader, view 0', undefined, 'leader, view 2', 'scribe']);
    const crowned = await Promise.all(
      [0, 1, 2].map(async (id) => (await drawn(frame, id)).includes('crown')),
    );
    expect(crowned).toEqual([true, false, true]);
  });

  it('is lying with a spiked outline, and the others need no word', async () => {
    const frame = changeReplica(1, { behaviour: 'silent' });
    expect(rolesIn(frame).slice(0, 3)).toEqual(['leader', 'lying', undefined]);
    expect(await drawn(frame, 1)).toContain('<path class="ground is-liar"');
    expect(await drawn(frame, 2)).toContain('<circle class="ground"');
    const [mine] = replicaLines(frame.replicas[1] as ReplicaFrame, { ...tellingOf(frame), yours: [1] });
    expect(mine?.forms).toContain('lying (you)');
  });

  it('says that a rule catches all its messages', () => {
    const rules = [{ pattern: { from: [1] } }, { pattern: { from: [2] }, by: 5 }, { pattern: { to: [3] } }];
    const frame = { ...changeReplica(1, {}), rules };
    expect(rolesIn(frame).slice(1)).toEqual(['messages dropped', 'messages delayed', undefined]);
  });

  it('is down after a crash, and the others want the next view before its leader has a crown', async () => {
    const { engine } = await openScenario('primary-crash');
    const { frame } = good(await engine.move(0, { kind: 'event', target: 225 }));
    expect(saidBeside(frame)).toEqual([
      ['down', 'was leader'],
      ['next leader, timed out, view 1', '1 of 3 VIEW-CHANGEs'],
      ['timed out, wants view 1', '1 of 3 VIEW-CHANGEs'],
      ['timed out, wants view 1', '1 of 3 VIEW-CHANGEs'],
    ]);
    expect(await drawn(frame, 1)).not.toContain('crown');
  });

  it('is simply the leader if a timeout has made it one', () => {
    expect(rolesIn(changeReplica(0, { trigger: { kind: 'timeout', timer: 'timeoutPrecommit' } }))[0]).toBe(
      'leader',
    );
  });

  it('is unknown in a local view, where nobody is called honest or down', () => {
    const unknown = { glyph: null, heard: null };
    const frame = changeReplica(3, { ...unknown, behaviour: 'convicted' }, {}, changeReplica(0, unknown));
    expect(rolesIn({ ...frame, viewer: 1 })).toEqual(['silent', 'view 0', 'view 0', 'lying']);
  });

  it('says in which direction a replica is cut off, and that it is not while it has a link', () => {
    const away = changeReplica(0, { away: true });
    const [into, outOf] = [[1, 2, 3].map((id) => [id, 0] as const), [1, 2, 3].map((id) => [0, id] as const)];
    const words = [into, outOf, [...into, ...outOf], [...into.slice(1), ...outOf.slice(1)]].map(
      (cuts) => saidBeside({ ...away, cuts })[0]?.[0].split(', ')[1],
    );
    expect(words).toEqual(['hears nobody', 'unheard', 'cut off', '1 link left']);
  });
});

describe('votes', () => {
  it('are counted under their own name on a phone too, not under that of the phase', async () => {
    const phone = await drawn(VOTING, 1, stageLayout(4, 1, 366, 260));
    expect(phone).toMatch(/>\d of 3 COMMITs</);
    expect(phone).not.toContain('prepared');
    expect(phone.match(/class="vote-seat /g)).toHaveLength(3);
  });

  it('of more than are needed are a quorum, so that no number differs from the seats', () => {
    const ring = { label: 'VOTE', hue: 'vote1', segments: [], proposer: null, threshold: 3 } as const;
    expect(
      [3, 4].map((count) => votesLine({ ring: { ...ring, count }, name: 'A', view: null }).forms[0]),
    ).toEqual(['3 VOTEs for A', 'quorum for A']);
  });

  it('name the slot of a violation once the replica has gone on to a later one', () => {
    const [first] = VOTING.replicas[1].glyph.slots;
    const slotsNamed = (slots: ReplicaGlyph['slots']) => {
      const broken = { kind: 'always', slot: 1, replicas: [1, 2] };
      const frame = { ...changeReplica(1, {}, { slots }), broken };
      return shownVotes(frame.replicas[1], { ...tellingOf(frame), slot: 1 })?.earlierSlot;
    };
    expect([slotsNamed([first]), slotsNamed([first, { ...first, slot: 2 }])]).toEqual([undefined, 1]);
  });

  it('are not drawn before the first one, nor when their slot is over unless it is pinned', async () => {
    expect(await drawn(scriptedFrame(1), 1)).not.toContain('vote-seat');
    const over = { ...changeReplica(1, {}, { executedSlot: 1 }), inFlight: [] };
    const ringOf = (keepsVotes: boolean) =>
      shownVotes(over.replicas[1], { ...tellingOf(over), slot: 1, keepsVotes })?.ring;
    expect([ringOf(false), ringOf(true)?.label]).toEqual([undefined, 'COMMIT']);
  });
});

it('has two lines at most, and its fault and decision come before the count of votes', async () => {
  const frame = {
    ...changeReplica(1, { status: 'paused', decided: 'A' }),
    task: { did: 'decided', values: ['A'] },
  };
  const lines = [...(await drawn(frame, 1)).matchAll(/<text class="is-[^>]*>([^<]*)/g)].map(
    ([, text]) => text,
  );
  expect(lines).toEqual(['paused', 'decided A']);
});

it('a lock is a padlock with its value and its view', async () => {
  const frame = { ...changeReplica(1, {}, { lock: { digest: 'ab', view: 2 } }), letters: { ab: 'B' } };
  expect(await drawn(frame, 1)).toMatch(/sign-lock.*B, view 2</);
  expect(await drawn(frame, 2)).not.toContain('sign-lock');
});

it('without a board, one follower shows its balance', async () => {
  const { engine } = await openScenario('first-light');
  const { frame } = good(await engine.move(0, { kind: 'quiet' }));
  const balances = (isAlone: boolean) =>
    saidBeside(frame, { isAlone }).map((lines) => lines.some((line) => line.endsWith('75 USD')));
  expect([balances(true), balances(false).includes(true)]).toEqual([[false, true, false, false], false]);
});

it('red marks those whom a broken promise concerns, and no liar for lying', async () => {
  const { engine } = await openScenario('fork-two-colluders');
  const { frame } = good(await engine.move(0, { kind: 'quiet' }));
  const red = await Promise.all(
    frame.replicas.map(async ({ id }) => (await drawn(frame, id)).includes('is-blamed')),
  );
  expect(red).toEqual([false, false, true, true]);
});

describe('a timer', () => {
  const timers = [
    { name: 'beat', armedAt: 0, dueAt: 50, idle: true },
    { name: 'timeoutVote', armedAt: 100, dueAt: 500, idle: false },
  ];
  const withTimers = (armed?: readonly string[]): ReplicaFrame => {
    const replica = VOTING.replicas[1] as ReplicaFrame;
    const { armed: _, ...glyph } = replica.glyph as ReplicaGlyph;
    return { ...replica, timers, glyph: { ...glyph, ...(armed && { armed }) } };
  };

  it('is drawn if the protocol names it, and by default if it is not idle', () => {
    const words = [undefined, ['beat'], []].map((armed) => runningTimer(withTimers(armed))?.word);
    expect(words).toEqual(['vote', 'beat', undefined]);
  });

  it('is an arc that follows the clock in both directions', () => {
    const arcs: number[] = [];
    const arc = (...numbers: number[]) => arcs.push((numbers[4] ?? 0) - (numbers[3] ?? 0));
    // The pen has only what an arc needs.
    const pen = { beginPath() {}, moveTo() {}, stroke() {}, arc } as unknown as CanvasRenderingContext2D;
    const scene = {
      frame: { ...VOTING, inFlight: [], replicas: [withTimers()] },
      layout: stageLayout(4, 1, 650, 350),
    };
    for (const time of [100, 400, 600, 300]) drawTimers(pen, { ...scene, time }, PALETTES.light);
    expect(arcs.map((angle) => Math.round((100 * angle) / (arcs[0] ?? 1)))).toEqual([100, 25, 0, 50]);
  });

  it('has an arc only if it is nearly over, nothing else happens, or a lesson is about it', () => {
    const hasArc = (changes, isAsked = false) =>
      shownTimer(withTimers(), { ...VOTING, at: 150, ...changes }, isAsked) !== null;
    expect([hasArc({}), hasArc({ at: 400 }), hasArc({ inFlight: [] }), hasArc({}, true)]).toEqual([
      false,
      true,
      true,
      true,
    ]);
  });

  it('knows when it was armed', async () => {
    const { engine, at } = await openScenario('first-light');
    const { frame } = good(await engine.move(at.frame.cursor, { kind: 'time', target: 45_000 }));
    expect(runningTimer(frame.replicas[1] as ReplicaFrame)).toMatchObject({
      word: 'request',
      armedAt: 40_000,
    });
  });
});

it('a slot without a proposal is waited for, whether votes have come or not', () => {
  const glyph = scriptedFrame(16).replicas[1]?.glyph;
  if (!glyph) throw new Error('expected a glyph');
  const idle = { slot: 7, phase: 'idle', level: 0, digest: null, rings: [] } as const;
  expect(phaseWord({ ...glyph, slots: [idle] }, 7)).toBe('waiting');
  expect(phaseWord({ ...glyph, slots: [] }, 7)).toBe('waiting');
  expect(phaseWord({ ...glyph, slots: [{ ...idle, phase: 'prepared' }] }, 7)).toBe('prepared');
});

describe('who is cut off', () => {
  const away = async (act: { readonly do: string } & Readonly<Record<string, unknown>>) => {
    const { engine, at } = await openScenario('first-light');
    const { frame } = good(await engine.intervene(at.frame.cursor, act));
    return frame.replicas.map((replica) => [replica.cutOff, replica.away === true]);
  };
  const [whole, link, apart] = [
    [false, false],
    [true, false],
    [true, true],
  ];

  it('of 1 | 3 is only the one; of 2 | 2 everybody; of one cut link nobody', async () => {
    expect(await away({ do: 'partition', groups: [[0], [1, 2, 3]] })).toEqual([apart, link, link, link]);
    const halves = [
      [0, 1],
      [2, 3],
    ];
    expect(await away({ do: 'partition', groups: halves })).toEqual([apart, apart, apart, apart]);
    expect(await away({ do: 'cut', from: 0, to: 1 })).toEqual([link, link, whole, whole]);
  });
});

it('of two leaders, the one of the lower view is called old, unless it has executed more', () => {
  const isOld = (frame: Frame) =>
    frame.replicas.map(
      (replica) => replicaLines(replica, tellingOf(frame))[0]?.forms[0]?.includes('old') === true,
    );
  const two = changeReplica(1, {}, { view: 1, leaders: [1], executedSlot: 1 });
  expect(isOld(two)).toEqual([true, false, false, false]);
  expect(isOld(changeReplica(0, {}, { executedSlot: 9 }, two))).not.toContain(true);
});

it('names the view of votes that are not of the view that the replica is in', () => {
  const slots = VOTING.replicas[1]?.glyph?.slots ?? [];
  const votesIn = (view: number): string | undefined => {
    const placement = slots.map((slot) => ({
      ...slot,
      rings: slot.rings.map((ring) => ({ ...ring, view })),
    }));
    return saidBeside(changeReplica(1, {}, { view: 10, slots: placement }))[1]?.at(-1);
  };
  expect(votesIn(3)).toBe(`${votesIn(10)} in view 3`);
});
