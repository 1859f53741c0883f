/** `compare`: one script under several protocols, as text, CSV or JSON. */

import type { Arguments } from '../../../cli/arguments.ts';
import { badInput, type Cli, exit } from '../../../cli/cli.ts';
import type { Command } from '../../../cli/command.ts';
import { csvLine } from '../../../core/scenario/formats/csv.ts';
import { limits } from '../../../core/scenario/limits.ts';
import { accept, type Checked, formatList } from '../../../core/scenario/problem.ts';
import { type CompareResult, isRun } from '../model/result.ts';
import { type CompareScript, crowd, faultNames, networkNames, usualScript } from '../model/script.ts';
import { usualLoad, usualSteps } from '../model/steady/load.ts';
import { compareWords, freeMessagesWords, lackWords, scriptWords } from '../text/compare.ts';
import { tableLines, toTableRow } from '../text/table.ts';
import { listAt, maxEvents, nameAt, readNumbers } from './flags.ts';

const raceFlags = ['--network', '--fault', '--payments'];
const steadyFlags = ['--uplink', '--request-bytes'];

const command: Command = {
  name: 'compare',
  summary: 'Compare the latency, messages and throughput of several protocols.',
  help: 'Each protocol handles the same payments, on the same network and with the same fault.',
  example: 'compare --replicas 4,7 --fault crash',
  exitCodes: { 0: 'The comparison was printed, and no run violated safety.', 1: 'A run violated safety.' },
  flags: {
    '--protocols': {
      value: 'A,B',
      isId: true,
      help: 'The ids of the protocols, separated by commas.',
      default: 'all that keep a log; with --steady, those of the page',
    },
    '--replicas': {
      value: 'N,M',
      help: `Cluster sizes from 3 to ${limits.maxReplicas}, separated by commas.`,
      default: `${usualScript.replicas}; with --steady, ${usualSteps.replicas.join()}`,
    },
    '--network': {
      value: 'NAME',
      isId: true,
      help: `The kind of network: ${formatList(networkNames)}.`,
      default: networkNames[0],
    },
    '--fault': {
      value: 'NAME',
      isId: true,
      help: `What happens to the leader: ${formatList(faultNames)}.`,
      default: faultNames[0],
    },
    '--clients': {
      value: 'N',
      help:
        `Number of clients that pay at the same time, from 1 to ${crowd}. With --fault liar, there are ` +
        'at least 2. With --steady, you can give several, separated by commas.',
      default: `1; with --steady, ${usualLoad.clients}`,
    },
    '--payments': {
      value: 'N',
      help: 'Number of payments, from 1 to 100.',
      default: 'one for each client, but at least 3 with a fault',
    },
    '--steady': {
      help: 'Measure throughput instead. No replica fails, and each client pays again when it is answered.',
    },
    '--uplink': {
      value: 'MBPS',
      help: 'With --steady: the Mbit/s that each replica has for all that it sends.',
      default: usualLoad.uplinkMbps,
    },
    '--request-bytes': {
      value: 'N',
      help: 'With --steady: the bytes that are added to each request, so that it stands for a batch.',
      default: usualLoad.requestBytes,
    },
    '--seed': { value: 'N', help: 'Random seed.', default: usualScript.seed },
    '--csv': { help: 'Print a CSV table with one row for each protocol and size.' },
    '--json': { help: 'Print JSON with the key rows. Each row includes the session file of its run.' },
  },
  run: printComparison,
};

export const commands = [command];

async function printComparison(cli: Cli, given: Arguments): Promise<number> {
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
  const { compareProtocol, offer } = await import('../service.ts');
  const ids = listAt(given, '--protocols') ?? offer.all.map(({ id }) => id);
  const tables: CompareResult[][] = [];
  for (const script of scripts.value) {
    const results: CompareResult[] = [];
    for (const id of ids) {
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
  const [network, fault] = [nameAt(given, '--network', networkNames), nameAt(given, '--fault', faultNames)];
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
