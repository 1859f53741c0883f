/** What a comparison concludes from its runs. */
import { joinWithAnd, plural } from '../../../core/text/names.ts';
import {
  type ComparedRun,
  type CompareResult,
  competes,
  isRun,
  type MeasureName,
  runsWithLowest,
  withEqualTimers,
} from '../model/result.ts';
import { differenceWords, measureText, valueText } from './compare.ts';

/** The answer to the lab's question, and then the reasons to doubt it. */
export function conclusionWords(results: readonly CompareResult[]): readonly string[] {
  const best = runsWithLowest(results, 'latency');
  if (best.length === 0) {
    const isSpared = results.some((result) => isRun(result) && result.lacksLie);
    return [
      isSpared
        ? 'No protocol both faced a lying leader and answered.'
        : 'No protocol has answered every payment.',
    ];
  }
  const wary = results.filter(({ protocol }) => protocol.toleratesLiars);
  const others = best.some(({ protocol }) => protocol.toleratesLiars) ? [] : runsWithLowest(wary, 'latency');
  const said = [firstWords(best), ...advantageWords(best, results)];
  if (others.length > 0) {
    const caveat = `${wins(best, 'tolerate', 'no liars')}.`;
    said.push(`${caveat} Among the others, ${firstWords(others)}`, ...advantageWords(others, wary));
  }
  const { clients = 1, fault } = results[0]?.script ?? {};
  if (fault === 'crash' || fault === 'silent')
    return [...said, ...results.filter(isRun).flatMap(({ paper }) => paper?.leaderChange ?? [])];
  if (fault !== 'none') return said;
  if (clients > 1) return [...said, ...linkLoadWords(results)];
  return [...said, ...(others.length > 0 ? leanWords(wary, others) : leanWords(results, best))];
}

function firstWords(winners: readonly ComparedRun[]): string {
  const worst = winners[0]?.script.fault === 'none' ? '' : ' at worst';
  return `${wins(winners, 'answer', 'first')}, after ${firstText(winners, 'latency')}${worst}.`;
}

/** The differences that may have helped a winner. One payment for each slot helps nobody. */
function advantageWords(winners: readonly ComparedRun[], field: readonly CompareResult[]): readonly string[] {
  const said = winners.flatMap((run) =>
    run.differences
      .filter(
        ({ kind, otherwise }) =>
          kind !== 'batch' && (otherwise ?? Number.POSITIVE_INFINITY) > (run.measures.latency.value ?? 0),
      )
      .map((difference) => `${run.protocol.title}’s ${differenceWords(difference, run)}`),
  );
  const levelled = runsWithLowest(field.filter(isRun).map(withEqualTimers), 'latency');
  const isOvertaken = levelled.some(({ protocol }) => winners.every((run) => run.protocol !== protocol));
  return isOvertaken ? [...said, `With equal timers, ${firstWords(levelled)}`] : said;
}

/** A payment waits behind all that its link has to carry. */
function linkLoadWords(results: readonly CompareResult[]): readonly string[] {
  const runs = results
    .filter(isRun)
    .filter(competes)
    .toSorted((a, b) => a.busiestLink - b.busiestLink);
  const phrases = runs.map((run) => `${valueText('bytes', run.busiestLink)} under ${run.protocol.title}`);
  return [`The busiest link carries ${joinWithAnd(phrases)}.`];
}

/** Fewer messages need not be fewer bytes. */
function leanWords(field: readonly CompareResult[], fastest: readonly ComparedRun[]): readonly string[] {
  const leanest = runsWithLowest(field, 'messages');
  const beaten = fastest.find((run) => !leanest.includes(run));
  if (beaten === undefined) return [];
  const against = (name: MeasureName): string =>
    `${firstText(leanest, name)} versus ${measureText(beaten, name)}`;
  const fewer = `${wins(leanest, 'need', 'fewer messages')} than ${beaten.protocol.title}`;
  const caveats = [...leanest, beaten].flatMap(({ paper }) => paper?.caveat ?? []);
  return [`${fewer} (${against('messages')}). Their total size is ${against('bytes')}.`, ...caveats];
}

function wins(runs: readonly ComparedRun[], verb: string, rest: string): string {
  const who = joinWithAnd(runs.map(({ protocol }) => protocol.title));
  return `${who} ${plural(runs.length, `${verb}s`, verb)} ${rest}`;
}

function firstText([run]: readonly ComparedRun[], name: MeasureName): string {
  return run === undefined ? '' : measureText(run, name);
}

/** Where a protocol overtakes another one for good. Each list holds the runs of one, by growing n. */
export function overtakingWords(
  series: readonly (readonly ComparedRun[])[],
  name: MeasureName,
): readonly string[] {
  const sentences = series.flatMap((runs) =>
    series.flatMap((other) => {
      const pairs = runs.flatMap(({ script, measures }) => {
        const theirs = other.find((run) => run.script.replicas === script.replicas)?.measures[name].value;
        const ours = measures[name].value;
        return ours === null || typeof theirs !== 'number' ? [] : [{ script, isLower: ours < theirs }];
      });
      const from = pairs.findLastIndex(({ isLower }) => !isLower) + 1;
      const replicas = from > 0 ? pairs[from]?.script.replicas : undefined;
      const [ours, theirs] = [runs[0]?.protocol.title, other[0]?.protocol.title];
      return replicas === undefined ? [] : [`From n = ${replicas} on, ${ours} stays below ${theirs}.`];
    }),
  );
  return sentences.length > 0 ? sentences : ['No protocol overtakes another one at these sizes.'];
}
