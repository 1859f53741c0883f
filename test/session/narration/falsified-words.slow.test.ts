/** The checks of the random runs notice a caption or a reason that has been falsified. */
import { beforeAll, describe, expect, it } from 'vitest';
import { narrated } from '../../support/app/narrated.ts';
import { Audit } from '../../support/narration/audit.ts';
import { checkCaption, type Delivery } from '../../support/narration/captions.ts';
import { checkRun, readDeliveries } from '../../support/narration/check.ts';
import { checkKeyEvents } from '../../support/narration/key-events.ts';
import { judgeArgument } from '../../support/narration/quorums.ts';
import { MARK } from '../../support/narration/reading.ts';
import { checkRepetition, repeat } from '../../support/narration/recorded-reasons.ts';
import { checkShownReason } from '../../support/narration/shown-reasons.ts';

/** A is prepared, its COMMITs are lost and the leader crashes. So the next leader has to carry A over. */
const scenario = {
  version: 1,
  id: 'carried',
  protocol: { id: 'pbft', replicas: 4 },
  workload: { count: 1 },
  commands: [
    { atMs: 0, do: 'drop-all', type: 'COMMIT', view: 0 },
    { atMs: 200, do: 'crash', replica: 0 },
  ],
};
const OTHER = 'f'.repeat(64);
const A = `${MARK}A${MARK}`;

let story: Awaited<ReturnType<typeof narrated>>;
let deliveries: readonly Delivery[];

beforeAll(async () => {
  story = await narrated(scenario, 20);
  deliveries = readDeliveries(story);
});

function listFalse(check: (delivery: Delivery, audit: Audit) => void, among = deliveries): string[] {
  const audit = new Audit();
  for (const delivery of among) check(delivery, audit);
  return [...audit.falsehoods.keys()];
}

it('finds nothing false in the true run', async () => {
  const audit = new Audit();
  await checkRun(story, audit);
  expect(audit.listFalsehoods()).toEqual([]);
});

describe('a false caption', () => {
  const increase = (_: string, word: string, number: string) => `${word} ${Number(number) + 1}`;

  it.each([
    ['value', /\ue000A/g, `${MARK}B`, ['rule', 'sends', 'decides', 'proposes']],
    ['view', /(view) (\d+)/g, increase, ['rule', 'leader', 'enters']],
    ['slot', /(slot) (\d+)/g, increase, ['rule']],
    ['message', /(sends?) PREPARE/g, '$1 COMMIT', ['sends']],
    ['replica in a joined sentence', /^R\d/, 'R0', ['rule', 'times out', 'decides']],
    ['leader', /under R1/g, 'under R2', ['rule', 'leader']],
  ])('is noticed if it has a wrong %s', (_, right, wrong, claims) => {
    const found = listFalse((delivery, audit) => {
      const sentences = delivery.sentences.map((sentence) => sentence.replace(right, wrong));
      checkCaption({ ...delivery, sentences }, audit);
    });
    expect(found).toEqual(expect.arrayContaining(claims.map((claim) => `caption: ${claim}`)));
  });

  it.each([
    ['versions of a lie', `R0 lies: it proposes ${A} to R1, but ${MARK}B${MARK} to R2.`],
    ['lost message', 'The PREPARE from R1 is lost on its way to R2, because the link is cut.'],
    ['message still missing', `R1 still lacks the PREPARE for ${A} from R2, because it was dropped.`],
    ['message never needed', `R1 goes on without the PREPARE for ${A} from R2, which was dropped.`],
    ['late arrival', `The PREPARE for ${A} from R2 reaches R1 only now, because it was delayed.`],
    ['arrival of a copy', 'R1 now gets the NEW-VIEW from R2, which makes up for the missing one.'],
    ['message passed on', 'R1 now has the NEW-VIEW from R2, because another message has passed it on.'],
    ['trigger', 'R1 has just received the NEW-VIEW from R2.'],
    ['down', 'Meanwhile, R2 is still down.'],
    ['failed lie', 'Your lie has failed.'],
    ['only quorum', `Only ${MARK}B${MARK} has a quorum.`],
    ['split vote', 'R1 and R2 have split the vote, so nobody wins view 0.'],
    ['held-up slot', `R1 has committed ${A} in slot 2, but cannot execute it yet.`],
    ['quorum of the others', 'The others are a quorum without R1 and R2.'],
    ['forced timeout', 'The timer of R1 was made to run out early.'],
    ['longer timeout', 'The timeout has doubled since view 0, from 400 ms to 800 ms.'],
    ['nobody follows', 'Nobody follows R0, because a lone VIEW-CHANGE could be a lie.'],
    ['lone lock', `Nobody else is locked on ${A}.`],
    ['already decided', `In fact, R0 has already decided ${A}.`],
    ['kept value', `The new leader has kept ${A}, which only R0 had decided before.`],
    ['receives', 'R1 receives the NEW-VIEW from R2.'],
    ['has a quorum', 'R0 has a quorum of VIEW-CHANGEs.'],
    ['votes', `R1 votes for ${A}.`],
    ['locks', `R0 locks on ${A}.`],
    ['is locked', `R1 is locked on ${A}.`],
  ])('is noticed if it invents: %s', (claim, sentence) => {
    const isNoticed = (delivery: Delivery) =>
      listFalse(checkCaption, [{ ...delivery, sentences: [sentence] }]).includes(`caption: ${claim}`);
    expect(deliveries.every(isNoticed)).toBe(true);
  });

  it.each([
    ['value', (sentence: string) => sentence.replaceAll(A, 'a value')],
    ['replica', (sentence: string) => sentence.replaceAll('R1', 'R0')],
  ])('is noticed if a key event lacks its %s', (_, falsify) => {
    const found = listFalse((delivery, audit) =>
      checkKeyEvents(delivery, delivery.sentences.map(falsify), audit),
    );
    expect(found).toEqual(['key event is told', 'key rule is told']);
  });
});

describe('a false reason', () => {
  function listFalseWith(falsify: (effect) => object): string[] {
    const { past, knowledge } = deliveries.at(-1);
    const audit = new Audit();
    for (const step of past)
      if (!step.isStart) checkRepetition(step, repeat(step).map(falsify), knowledge, audit);
    return [...audit.falsehoods.keys()];
  }

  const view = (number: number) => ({ text: `view ${number}` });
  const report = { from: 2, value: OTHER, note: '' };

  it.each([
    ['count', { voters: [0, 1, 2] }, 'every voter has voted so'],
    ['count', { value: OTHER }, 'the replica knows every value'],
    ['count', { voters: [1, 1, 1] }, 'nobody counts twice'],
    ['count', { voters: [1] }, 'the threshold is met'],
    ['count', { needed: 1 }, 'the threshold is the run’s'],
    ['count', { weights: [2, 1, 1, 1] }, 'the weights are the run’s'],
    ['reports', { reports: [report] }, 'every reporter has reported so'],
    ['reports', { reports: [{ ...report, signers: [3] }] }, 'every signer has signed'],
    ['reports', { chosen: OTHER }, 'the chosen value was reported'],
    ['timeout', { waited: 1 }, 'it ran for so long'],
    ['count', { form: 'timeout' }, 'a timer has run out'],
    [
      'count',
      { form: 'comparison', left: view(1), relation: '<', right: view(0) },
      'the numbers are so related',
    ],
    [
      'count',
      { form: 'comparison', left: { value: null }, relation: '=', right: { value: OTHER } },
      'the values are so related',
    ],
    [
      'count',
      { form: 'comparison', left: { value: 'a' }, relation: 'extends', right: { value: 'b' } },
      'the chains are so related',
    ],
    ['count', { form: 'change', before: view(7), after: view(1) }, 'the view was so before'],
    ['count', { form: 'change', before: view(0), after: view(7) }, 'the view is so afterwards'],
    [
      'count',
      { form: 'change', before: {}, after: { value: OTHER, isLock: true } },
      'the lock is so afterwards',
    ],
  ])('is noticed if a %s gets %j', (form, change, claim) => {
    const falsify = (part) => (part.form === form ? { ...part, ...change } : part);
    const found = listFalseWith(({ reason, ...effect }) =>
      reason ? { ...effect, reason: { ...reason, parts: reason.parts.map(falsify) } } : effect,
    );
    expect(found).toContain(`${change.form ?? form}: ${claim}`);
  });

  it('is noticed if it is missing', () => {
    const found = listFalseWith(({ reason: _reason, ...effect }) => effect);
    const acts = ['vote', 'timeout', 'change of view', 'decision'];
    expect(found).toEqual(expect.arrayContaining(acts.map((act) => `has a reason: ${act}`)));
  });

  it('is noticed if building it has changed an effect', () => {
    const found = listFalseWith((effect) => (effect.kind === 'arm' ? { ...effect, after: 1 } : effect));
    expect(found).toEqual(['the repeated step has the same effects']);
  });
});

describe('a false drawing', () => {
  function listFalseWith(change: object, frame: object = {}): string[] {
    return listFalse((delivery, audit) => {
      const { reason } = delivery.frame.narration;
      if (reason)
        checkShownReason(
          { ...reason, ...change },
          { ...delivery, frame: { ...delivery.frame, ...frame } },
          audit,
        );
    });
  }

  it.each([
    [{ replica: 0 }, 'the step is the replica’s'],
    [{ outcome: 'R1 decides' }, 'the replica gave this reason'],
    [{ alike: [0] }, 'the others did the same'],
    [{ isEarlier: true }, 'it says whether the step is an earlier one'],
    [{ names: { [OTHER]: 'A' } }, 'the names are those on the stage'],
  ])('is noticed if it gets %j', (change, claim) => {
    expect(listFalseWith(change)).toContain(`drawn: ${claim}`);
  });

  /** A wait for COMMITs, at the moment when R1 has prepared A. */
  function listFalseInWait(change: object, viewer?: number): string[] {
    const delivery = deliveries.find(({ frame }) => frame.replicas[1].waiting?.type === 'COMMIT');
    const wait = {
      form: 'wait',
      label: 'COMMITs',
      voters: [1],
      needed: 3,
      missing: [0, 2, 3].map((from) => ({ from })),
    };
    const reason = { replica: 1, alike: [], event: null, parts: [{ ...wait, ...change }], names: {} };
    const shown = { ...delivery, frame: { ...delivery.frame, viewer } };
    return listFalse((only, audit) => checkShownReason(reason, only, audit), [shown]);
  }

  it.each([
    [{ needed: 1 }, 'a wait is below its threshold'],
    [{ voters: [1, 2] }, 'the voters of a wait have voted'],
    [{ missing: [] }, 'each member has voted or is missing'],
    ...['crashed', 'paused', 'cut', 'lost', 'withheld', 'delayed', 'uncounted', 'unsent', 'in-flight'].map(
      (cause) => [{ missing: [{ from: 2, cause }] }, `a missing message is ${cause}`],
    ),
  ])('is noticed if a wait gets %j', (change, claim) => {
    expect(listFalseInWait({})).toEqual([]);
    expect(listFalseInWait(change)).toContain(`drawn: ${claim}`);
  });

  const commits = { label: 'COMMITs in view 0', members: [0, 1, 2] };
  const quorums = {
    form: 'quorums',
    first: commits,
    second: { label: 'VIEW-CHANGEs', members: [1, 2, 3] },
    shared: [1, 2],
    liars: [],
  };

  it.each([
    [{}, []],
    [{ first: { ...commits, value: OTHER } }, ['the members of both quorums have voted so']],
    [{ first: { ...commits, members: [1, 2] } }, ['both groups are quorums']],
    [{ shared: [1] }, ['the overlap is right']],
    [{ liars: [1] }, ['only liars are marked as liars']],
  ])('is judged rightly if two quorums get %j', (change, claims) => {
    const reason = { replica: 1, alike: [], event: null, parts: [{ ...quorums, ...change }], names: {} };
    const found = listFalse((last, audit) => checkShownReason(reason, last, audit), deliveries.slice(-1));
    expect(found).toEqual(claims.map((claim) => `drawn: ${claim}`));
  });

  it('is noticed if the group before a new leader is not that of the proof', () => {
    const { past, frame } = deliveries.at(-1);
    const firstCommit = past.find((step) => step.sends('COMMIT').length > 0);
    const [{ digest: value }] = firstCommit.sends('COMMIT');
    const judge = (members: readonly number[], outcome: string) => {
      const parts = [{ ...quorums, first: { label: '', value, members } }];
      return judgeArgument({ parts, outcome, event: firstCommit.index + 1 }, deliveries.at(-1));
    };
    expect(
      judge(
        frame.replicas.map(({ id }) => id),
        '',
      ),
    ).toMatchObject({ 'the first group is that of the proof': false });
    expect(judge([firstCommit.replica], 'so the new leader hears')).toMatchObject({
      'the first group is that of the proof': true,
      'every quorum would hear of the value': false,
    });
  });

  it('is noticed if a local view shows what its replica cannot know', () => {
    expect(listFalseInWait({}, 1)).toEqual([]);
    expect(listFalseInWait({ value: OTHER, missing: [{ from: 2, cause: 'dropped' }] }, 3)).toEqual(
      expect.arrayContaining([
        'drawn: a local view shows only its own reasons',
        'drawn: a local view names no cause',
        'drawn: a local view names only values that have arrived',
      ]),
    );
  });
});
