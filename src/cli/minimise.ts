/** `minimise FILE`: finds the fewest commands that still violate the same verdict. */

import { matchId, offerIds } from '../core/scenario/ids.ts';
import { encodeLink } from '../core/scenario/links/encoding.ts';
import { printFile } from '../core/scenario/validate.ts';
import type { Minimised } from '../explore/minimise/types.ts';
import type { Arguments } from './arguments.ts';
import { badInput, type Cli, createProgress, exit, formatWriteError } from './cli.ts';
import { load, type Runnable } from './load.ts';

/** Resolves to the exit code, which is 1 if the run violates nothing. */
export async function minimiseFile(cli: Cli, given: Arguments): Promise<number> {
  const loaded = await load(cli, given.positionals[0] ?? '', null);
  if (!loaded.ok) return badInput(cli, loaded.problem);
  const typed = given.value('--verdict');
  const verdicts = typed === null ? [] : await listVerdicts(cli, loaded.value);
  const verdict = typed === null ? null : matchId(typed, verdicts);
  const started = cli.now();
  const progress = createProgress(cli);
  const result = await cli.minimise(
    { ...loaded.value, verdict, seenAt: null },
    {
      onProgress: ({ runs, commands, of }) =>
        progress(() => `${runs} runs, ${commands} of ${of} commands left so far`),
    },
  );
  if ('problem' in result) {
    const isUnknown = verdict !== null && !verdicts.includes(verdict);
    const hint = isUnknown ? `; this run has only other verdicts (${offerIds(verdicts, verdict)})` : '';
    cli.err(`${result.problem}${hint}\n`);
    return exit.notAsExpected;
  }
  return report(cli, given, result, Math.round(cli.now() - started));
}

/** The verdicts depend on the protocol and on the ledger, so only a begun run knows them all. */
async function listVerdicts(cli: Cli, { scenario, rows }: Runnable): Promise<readonly string[]> {
  const { verdicts } = await cli.runScenario(scenario, rows, { maxEvents: 1, hashes: false });
  return verdicts.map(({ property }) => property);
}

function report(cli: Cli, args: Arguments, result: Minimised, wallMs: number): number {
  const out = args.value('--out');
  const written = out === null ? null : cli.writeText(out, printFile(result.session));
  const encoded = encodeLink(result.session);
  const link = encoded === null ? null : `#${encoded}`;
  cli.out(args.has('--json') ? asJson(result, link, wallMs) : asText(result, link, wallMs));
  return written?.ok === false
    ? badInput(cli, formatWriteError(written.problem, `--out ${out}`))
    : exit.asExpected;
}

/** A stable contract: keys may be added, but not renamed or removed. */
function asJson(result: Minimised, link: string | null, wallMs: number): string {
  const { verdict, because, event, commands, of, requests, requestsOf, session } = result;
  const { runs, complete, heldFor } = result;
  const before = { commands: of, requests: requestsOf };
  const after = { commands, requests };
  const head = { verdict, because, event, before, after, runs, complete, heldFor, wallMs, link };
  return `${JSON.stringify({ ...head, session })}\n`;
}

function asText(result: Minimised, link: string | null, wallMs: number): string {
  const { verdict, because, event, commands, of, requests, requestsOf, runs, session } = result;
  return [
    `${verdict} is violated at event ${event}: ${because}`,
    `${commands} of ${of} commands left, ${requests} of ${requestsOf} requests; ${runs} runs in ${wallMs} ms`,
    describeMinimality(result),
    ...session.session.commands.map((command) => `  ${JSON.stringify(command)}`),
    link ?? 'too large for a link: use --out',
    '',
  ].join('\n');
}

function describeMinimality({ complete, heldFor }: Minimised): string {
  if (!complete) return 'stopped before every command was tried: there may be a smaller one';
  const promise = 'no single command can be left out';
  return heldFor === null ? promise : `${promise}: without it, ${heldFor} events break nothing`;
}
