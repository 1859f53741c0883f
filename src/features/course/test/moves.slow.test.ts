/**
 * Plays the moves of the tasks in the core and its sequels. Each answer's run is simulated again from its
 * session, and compared with the move and with the explanation. CI takes a few moves in one lesson of each
 * part.
 */
import { expect, it } from 'vitest';
import { chosenLessons, playLessonText, STORY_LESSONS } from '../../../../test/support/course.ts';
import { MAX_MOVES, playMoves } from '../../../../test/support/runs/task-moves.ts';
import { isSoak } from '../../../../test/support/suite.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { readSession } from '../../../session/run/page-session.ts';
import { parseDeliveries } from '../lessons/model/accounts.ts';
import { chosenReplicas, crossedLinks, lastSelection, parseGestures } from '../lessons/model/gestures.ts';
import { readAccounts } from '../lessons/service/accounts/accounts.ts';
import { linksCutBy } from '../lessons/service/tools/requirements.ts';
import { REFUSALS } from '../lessons/text/attempt.ts';
import { arrangeLessons } from '../path/model/curriculum.ts';
import { BLANK } from '../script/service/blanks.ts';
import { claimHolds, playLines, stretchOf } from '../script/service/script-state.ts';

const MOVES = isSoak ? MAX_MOVES : 2;
const PAYEES = { Tom: 2, Susan: 3 };
const REPLICAS = /((?:R\d+, )*(?:R\d+ and )?R\d+)/.source;

const lessons = arrangeLessons(chosenLessons)
  .map((unit) => unit.lessons.filter(({ id }) => unit.kind !== 'optional' || STORY_LESSONS.includes(id)))
  .flatMap((swept) => swept.slice(0, isSoak || process.env.LESSONS ? undefined : 1));

const holds = (end, text: string) => claimHolds(end, { key: 'check', text, line: 0, lines: [] });
const commandsOf = ({ session }) => session.session.commands;

async function simulate({ scene, slider }, { shot, replica }, did) {
  const run = await PageRun.begin(readSession({ kind: 'json', value: shot.session }), null, null);
  await run.extend(() => run.length > shot.to);
  const names = new Map([...scene.names, ['it', [replica]]]);
  if (slider) names.set(slider.name, Number(did));
  const end = { ...scene, run, cursor: shot.to, since: scene.cursor, names };
  // A figure gives its settings names.
  return playLines([{ key: 'show', text: shot.show, line: 0, lines: [] }], end, {});
}

function expectOwnFaults(did, { scene, frame }, answer, end, where) {
  const gestures = parseGestures(did);
  const commands = end.run.session.interventions.slice(scene.run.session.interventions.length);
  const ofKind = (...names) => commands.filter((command) => names.includes(command.do));
  const isCut = ([a, b]) =>
    ofKind('cut').some(({ from, to }) => (from === a && to === b) || (from === b && to === a)) ||
    ofKind('partition').some(({ groups }) => groups.some((group) => group.includes(a) !== group.includes(b)));
  const working = frame.replicas.flatMap(({ id }) => linksCutBy(parseGestures(`partition:${id}`), frame));
  const cut = crossedLinks(working).filter(isCut);
  const found = [
    ...ofKind('crash', 'corrupt').map((command) => `${command.do}:${command.replica}`),
    ...ofKind('behave', 'say').map(({ replica }) => `lie:${replica}`),
    ...cut.map(String),
  ];
  const made = [
    ...['crash', 'corrupt', 'lie'].flatMap((tool) =>
      chosenReplicas(gestures, tool).map((id) => `${tool}:${id}`),
    ),
    ...crossedLinks(linksCutBy(gestures, frame)).map(String),
  ];
  expect.soft(found, where).toEqual(expect.arrayContaining(made));
  if (answer.added) return;
  expect.soft(made, where).toEqual(expect.arrayContaining(found));
  const isMadeBy = ({ message, from }, { target }) =>
    target === message ||
    [from ?? frame.inFlight.find(({ id }) => id === message)?.from].flat().includes(Number(target));
  const onMessages = ofKind('drop', 'delay', 'drop-all', 'delay-all', 'link');
  const clicks = gestures.filter(({ tool }) => tool === 'drop' || tool === 'delay');
  expect
    .soft(
      onMessages.filter((command) => !clicks.some((click) => isMadeBy(command, click))),
      where,
    )
    .toEqual([]);
  expect
    .soft(
      clicks.filter((click) => !onMessages.some((command) => isMadeBy(command, click))),
      where,
    )
    .toEqual([]);
}

/** Receivers with different options have heard different things, and silence is silence. */
function expectOwnLie(did, { choice: { liar, about, receivers } }, end, where) {
  const { hears } = lastSelection(parseGestures(did));
  const lies = end.run.recording
    .slice(end.since, end.cursor)
    .flatMap(({ sent }) => sent)
    .filter(({ from, message }) => {
      const { type, slot, view } = end.run.assembly.manifest.summary(message);
      return (
        from === liar && type === about.type && slot === (about.slot ?? slot) && view === (about.view ?? view)
      );
    });
  const heard = receivers.map(({ replica }) =>
    JSON.stringify(lies.find(({ to }) => to === replica)?.message),
  );
  expect
    .soft(
      heard.map((message) => message && heard.indexOf(message)),
      where,
    )
    .toEqual(hears.map((option) => (option === 'silence' ? undefined : hears.indexOf(option))));
}

function expectOwnDeliveries(did, end, where) {
  const { replicas } = readAccounts(stretchOf(end));
  for (const { letter, replica } of parseDeliveries(did))
    expect.soft(replicas[replica].received[0].letter, where).toBe(letter);
}

/** The claims of the answer that the caption comes from, and what the caption says about named replicas. */
async function expectTrueExplanation(
  { step, slider },
  { isNarrated, isRight, shot: { caption } },
  end,
  where,
) {
  const isSource = ({ explain }) =>
    explain.text
      .replace(BLANK, '\n')
      .split('\n')
      .every((words) => caption.includes(words));
  const verdicts = [];
  for (const { when, rightIf, run } of isNarrated ? step.answers : step.answers.filter(isSource)) {
    // A value from `let:` belongs to an earlier moment of the answer, so its end cannot tell.
    const kept = run
      .filter(({ key }) => key === 'let')
      .map(({ text }) => text.split(' ')[0])
      .filter((name) => name !== slider?.name);
    const canTell = (claim) => claim && !claim.text.split(/[ {}]/).some((word) => kept.includes(word));
    if (!isNarrated && canTell(when) && !(await claimHolds(end, when))) continue;
    verdicts.push(canTell(rightIf) ? await claimHolds(end, rightIf) : isRight);
  }
  // A blank that names no replica must not begin a sentence.
  expect.soft(caption, where).not.toMatch(/(^|[.?!] )nobody/);
  expect.soft(verdicts, where).toContain(isRight);
  const statements = [
    ...Object.entries(PAYEES).map(([name, account]) => [
      `(?:ha(?:s|ve) )?paid ${name}`,
      `has paid account ${account}`,
    ]),
    ['(?:is|are) down', 'is down'],
    ['became the leader', 'leads'],
  ];
  for (const [words, claim] of statements)
    for (const [, names] of caption.matchAll(new RegExp(`${REPLICAS} ${words}`, 'g')))
      for (const name of names.match(/R\d+/g))
        expect.soft(await holds(end, `${name} ${claim}`), `${where}: ${caption}`).toBe(true);
}

function expectSameRunLater({ shot, after }, where) {
  expect.soft(after, `${where}: the later beats`).not.toBeNull();
  const next = after?.[0];
  if (next === undefined || next.startsRun) return;
  expect
    .soft([next.from, commandsOf(next)], where)
    .toEqual([shot.to, expect.arrayContaining(commandsOf(shot))]);
}

it.for(lessons)(
  'every move in $id gets a true answer on its own run',
  { timeout: 600_000 },
  async ({ text }) => {
    const tasks = new Map();
    await playLessonText(text, {}, tasks);
    for (const [played, task] of [...tasks].filter(([step]) => !step.isOptional))
      for await (const { did, problem, answers } of playMoves(played, task, MOVES)) {
        // A partition with all replicas on one side is no move.
        if (problem === REFUSALS.cutsNothing) continue;
        const where = `${task.step.section.text}, ${did}`;
        expect.soft(answers.length, `${where}: ${problem}`).toBeGreaterThan(0);
        for (const answer of answers) {
          const end = await simulate(task, answer, did);
          if (played.lie) expectOwnLie(did, played.lie, end, where);
          else if (played.hasDeliveries) expectOwnDeliveries(did, end, where);
          else if (played.hasSizes) expect.soft(end.show.replace(/f = \d+|quorums|\W/g, ''), where).toBe(did);
          else if (played.slider) expect.soft(answer.isNarrated, where).toBeUndefined();
          else if (!played.race) expectOwnFaults(did, task, answer, end, where);
          await expectTrueExplanation(task, answer, end, where);
          expectSameRunLater(answer, where);
        }
      }
  },
);
