/**
 * Says commands in the words of the language. A phrase is taken only if it means exactly these commands at
 * that moment. Any other command is written as JSON.
 */

import { unreachable } from '../../../../core/kernel/assert.ts';
import { isCommandName } from '../../../../core/kernel/commands/traits.ts';
import { patternWords } from '../../../../core/text/standing-rules.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import { withInterventions } from '../../../../session/run/page-session.ts';
import { toProblem } from '../../../course/script/model/mistake.ts';
import { parseCommands } from '../../../course/script/service/acts.ts';
import { type EventRange, frameAt } from '../../../course/script/service/reading.ts';
import { createMergePatch, formatJson } from './opening.ts';

/** The phrase for the first command and as many others as it covers, and the commands that are left. */
export function firstPhrase(commands: readonly Intervention[], at: EventRange) {
  const [first = { do: '' }, ...others] = commands;
  for (const phrase of guessesFor(first, at)) {
    const meant = parsePhrase(phrase, at);
    const found = meant.map((intervention) =>
      commands.find((other) => createMergePatch(intervention, other) === undefined),
    );
    if (found.includes(first) && !found.includes(undefined))
      return { phrase, left: commands.filter((command) => !found.includes(command)) };
  }
  return { phrase: formatJson({ ...{ do: '' }, ...first }), left: others };
}

export function withoutTime({
  atMs: _ms,
  after: _after,
  joins: _joins,
  ...command
}: Intervention): Intervention {
  return command;
}

/** With the defaults that the commands of a session have. */
function parsePhrase(phrase: string, at: EventRange): readonly Intervention[] {
  try {
    const timed = parseCommands(phrase, at).map((intervention) => ({ ...intervention, atMs: 0 }));
    const checked = withInterventions(at.run.session, timed);
    return 'problem' in checked
      ? []
      : checked.interventions.map((intervention) => withoutTime({ ...intervention }));
  } catch (error) {
    toProblem(error);
    return [];
  }
}

/** The phrase that covers the most comes first. */
function guessesFor(command: Intervention, at: EventRange): readonly string[] {
  const { do: done, replica, as, also, ...rest } = command;
  const [who, from, to] = [replica, rest.from, rest.to].map(formatEndpoint);
  if (!isCommandName(done)) return [];
  switch (done) {
    case 'cut':
    case 'mend':
      return [`isolate ${from}`, `isolate ${to}`, `${done} ${from} from ${to}`, `${done} ${from} to ${to}`];
    case 'link':
      return [`slow ${from} to ${to} by ${Object(rest.delayMs).min ?? rest.delayMs} ms`];
    case 'drop-all':
      return [`lose ${formatPattern(rest)}`];
    case 'delay-all':
      return [`delay ${formatPattern(rest)} by ${rest.byMs} ms`];
    case 'lift':
      return ['lift all rules', `lift the rule for ${formatPattern(rest)}`];
    case 'partition':
      return [`split ${Array.from(Object(rest.groups), formatEndpoints).join(' | ')}`];
    case 'lose-disk':
      return [`wipe ${who}`];
    case 'expire':
      return [`time out ${who}`];
    case 'behave':
      return ['', ` ${formatJson(rest)}`].map((json) => `make ${who} ${also ? 'also ' : ''}${as}${json}`);
    case 'submit': {
      const { amount, asset, account, to: payee } = Object(rest.row);
      const pay = `pay ${amount} ${asset} from account ${account} to account ${payee}`;
      const via = 'to' in command ? ` via R${command.to}` : '';
      return [`${pay}${via}`, `${pay} by c${rest.client}${via}`];
    }
    case 'crash':
    case 'recover':
    case 'pause':
    case 'resume':
      return [`${done} ${who}`];
    case 'heal':
      return [done];
    case 'drop':
    case 'deliver':
    case 'duplicate':
    case 'delay':
    case 'alter':
      return guessesForMessage(command, at);
    case 'corrupt':
    case 'say':
    case 'control':
    case 'choose':
    case 'retry':
    case 'read':
    case 'members':
    case 'operator':
      return [];
    default:
      return unreachable(done);
  }
}

function guessesForMessage({ do: done, ...rest }: Intervention, at: EventRange): readonly string[] {
  const flight = frameAt(at).inFlight.find(({ id }) => id === rest.message);
  if (flight === undefined) return [];
  const link = `from ${formatEndpoint(flight.from)} to ${formatEndpoint(flight.to)}`;
  const phrase = `${done} ${flight.summary.type} ${link}`;
  return [phrase, `${phrase} by ${rest.byMs} ms`, `${phrase} ${formatJson(rest.edits ?? {})}`];
}

function formatEndpoint(end: unknown): string {
  return typeof end === 'number' ? `R${end}` : String(end);
}

function formatEndpoints(group: unknown): string {
  return [group].flat().map(formatEndpoint).join(', ');
}

function formatPattern(pattern: object): string {
  return patternWords(pattern).replaceAll(' and ', ', ');
}
