/** `rollup`: what lies about a rollup cost, and scenario files in which they happen. */

import { type Arguments, wholeNumber } from '../../../cli/arguments.ts';
import { badInput, type Cli, exit } from '../../../cli/cli.ts';
import { normaliseId, offerIds } from '../../../core/scenario/ids.ts';
import { show } from '../../../core/scenario/problem.ts';
import type { PaymentCost } from '../model/costs/costs.ts';
import { paymentCosts } from '../service/costs.ts';
import { type ScriptCost, storyCosts, storyNames, storyScenario } from '../service/scripts.ts';
import { simulatedProof } from '../text/stories.ts';
import { defaultSteps, maxSteps, minSteps } from './steps.ts';

export async function printStories(cli: Cli, given: Arguments): Promise<number> {
  const asked = wholeNumber(given, '--steps');
  if (!asked.ok) return badInput(cli, asked.problem);
  const steps = asked.value ?? defaultSteps;
  if (steps < minSteps || steps > maxSteps)
    return badInput(cli, `expected ${minSteps} to ${maxSteps} transactions, found ${steps}, at --steps`);
  const [story] = given.positionals.map(normaliseId);
  if (story === undefined) {
    cli.showStatus?.(() => 'Playing the stories…');
    const stories = storyCosts(steps);
    const costs = await paymentCosts(steps, (replicas, mode) =>
      cli.showStatus?.(() => `Measuring ${mode} payments with ${replicas} replicas…`),
    );
    const found = { stories, costs, note: simulatedProof };
    cli.out(given.has('--json') ? `${JSON.stringify(found)}\n` : textOf(found));
  } else if (storyNames.includes(story)) {
    cli.out(`${JSON.stringify(storyScenario(story, steps), null, 2)}\n`);
  } else {
    return badInput(
      cli,
      `expected a story (${offerIds(storyNames, story)}), found ${show(story)}, at argument 1`,
    );
  }
  return exit.asExpected;
}

interface CostReport {
  readonly stories: readonly ScriptCost[];
  readonly costs: readonly PaymentCost[];
  readonly note: string;
}

function textOf({ stories, costs, note }: CostReport): string {
  const gained = stories.map(({ story, gains: { sequencer, watcher, alice, bob }, burned, ticks }) => {
    return [story, sequencer, watcher, alice, bob, burned, String(ticks)];
  });
  const efforts = ['messages', 'bytes', 'executions'] as const;
  const spent = costs.map(({ replicas, mode, batch, measured, formula }) => [
    `n = ${replicas}, ${mode === 'validity' ? 'simulated proof' : mode}`,
    ...[batch, ...efforts.flatMap((name) => [measured[name], formula[name]])].map((value) =>
      String(Number(value.toFixed(3))),
    ),
  ]);
  return [
    tableOf([['USD gained', 'sequencer', 'watcher', 'alice', 'bob', 'burned', 'ticks'], ...gained]),
    tableOf([['measured for a payment', 'batch', ...efforts.flatMap((name) => [name, 'formula'])], ...spent]),
    `${note}\n`,
  ].join('\n');
}

function tableOf(rows: readonly (readonly string[])[]): string {
  const width = Math.max(...rows.map(([first = '']) => first.length));
  return rows
    .map(([first = '', ...others]) => first.padEnd(width) + others.map((cell) => cell.padStart(11)).join(''))
    .map((line) => `${line}\n`)
    .join('');
}
