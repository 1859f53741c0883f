/** `compare`: one script under several protocols, as text, CSV or JSON. */

import type { Arguments } from '../../../cli/arguments.ts';
import { badInput, type Cli, exit } from '../../../cli/cli.ts';
import { csvLine } from '../../../core/scenario/formats/csv.ts';
import { accept, type Checked } from '../../../core/scenario/problem.ts';
import { type CompareResult, isRun } from '../model/result.ts';
import { type CompareScript, faultNames, networkNames, usualScript } from '../model/script.ts';
import { compareProtocol, offer } from '../service.ts';
import { compareWords, freeMessagesWords, lackWords, scriptWords } from '../text/compare.ts';
import { tableLines, toTableRow } from '../text/table.ts';
import { listAt, maxEvents, nameAt, readNumbers } from './flags.ts';

const raceFlags = ['--network', '--fault', '--payments'];
const steadyFlags = ['--uplink', '--request-bytes'];

export async function printComparison(cli: Cli, given: Arguments): Promise<number> {
  if (given.has('--csv') && given.has('--json'))
    return badInput(cli, 'expected one of --csv and --json, found both');
  const isSteady = given.has('--steady');
  const misplaced = (isSteady ? raceFlags : steadyFlags).find((flag) => given.has(flag));
  if (misplaced && isSteady) return badInput(cli, `expected one of --steady and ${misplaced}, found both`);
  if (misplaced)
    return badInput(cli, `expected --steady together with ${misplaced}, found only ${misplaced}`);
  return isSteady ? (await import('./steady.ts')).printSteady(cli, given) : printRace(cli, given);
}

async function printRace(cli: Cli, given: Arguments): Promise<number> {
  const scripts = parseScripts(given);
  if (!scripts.ok) return badInput(cli, scripts.problem);
  const ids = listAt(given, '--protocols') ?? offer.all.map(({ id }) => id);
  const tables: CompareResult[][] = [];
  for (const script of scripts.value) {
    const results: CompareResult[] = [];
    for (const id of ids) {
      cli.showStatus?.(() => `Running ${id} with ${script.replicas} replicas…`);
      const result = await compareProtocol(id, script, { maxEvents, replays: false, probes: true });
      if ('problem' in result) return badInput(cli, `${result.problem}, at --protocols`);
      results.push(result);
    }
    tables.push(results);
  }
  const all = tables.flat();
  const lacks = all.flatMap((result) => (isRun(result) ? [] : lackWords(result)));
  if (lacks.length === all.length) return badInput(cli, [...new Set(lacks)].join(' '));
  cli.out(`${formatTables(tables, given).join('\n')}\n`);
  return all.some((result) => isRun(result) && result.ending === 'broken')
    ? exit.notAsExpected
    : exit.asExpected;
}

function formatTables(tables: readonly (readonly CompareResult[])[], given: Arguments): readonly string[] {
  const all = tables.flat();
  if (given.has('--json')) {
    const rows = all.map((result) => ({
      ...toTableRow(result),
      session: isRun(result) ? result.session : null,
    }));
    return [JSON.stringify({ rows })];
  }
  const rows = all.map(toTableRow);
  if (given.has('--csv')) return [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].map(csvLine);
  const { script = usualScript } = all[0] ?? {};
  const head = `${compareWords.network}: ${compareWords.networks[script.network]}. ${scriptWords(script)}`;
  const caveat = `${freeMessagesWords(script)} Use --steady to see what they cost.`;
  return [head, ...tables.flatMap((results) => ['', ...tableLines(results)]), '', caveat];
}

function parseScripts(given: Arguments): Checked<readonly CompareScript[]> {
  const numbers = readNumbers(given, ['--replicas']);
  if (!numbers.ok) return numbers;
  const read = numbers.value;
  const network = nameAt(given, '--network', networkNames);
  const fault = nameAt(given, '--fault', faultNames);
  if (!network.ok) return network;
  if (!fault.ok) return fault;
  const shared = {
    network: network.value,
    fault: fault.value,
    seed: read['--seed']?.[0] ?? usualScript.seed,
    clients: read['--clients']?.[0],
    payments: read['--payments']?.[0],
  };
  return accept((read['--replicas'] ?? [usualScript.replicas]).map((replicas) => ({ ...shared, replicas })));
}
