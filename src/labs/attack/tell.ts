/**
 * Tells an attack as the picture shows it: a value is a letter with its payment, where a report has a digest.
 */
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import type { CommandEvent } from '../../core/kernel/trace.ts';
import { wholeSentence } from '../../core/text/names.ts';
import type { Attack } from '../../explore/attack/types.ts';
import type { Broken, Frame } from '../../session/frames/frame.ts';
import { brokenWords } from '../../session/frames/text/verdicts.ts';
import type { Problem } from '../../session/open/call.ts';
import { commandWords } from '../../session/run/command-words.ts';
import { PageRun } from '../../session/run/page-run.ts';
import { readSession } from '../../session/run/page-session.ts';
import type { SessionSource } from '../../session/run/sources.ts';

export interface ToldAttack {
  /** The run to play. */
  readonly source: SessionSource;
  /** The facts that contradict each other. */
  readonly facts: string;
  /** Why the protocol could not prevent it; null if the number of faults explains nothing. */
  readonly cause: string | null;
  readonly promise: string | null;
  /** The event that breaks it. */
  readonly event: number;
  readonly acts: readonly { readonly event: number; readonly at: TimeUs; readonly text: string }[];
}

/**
 * The search needs no money in the accounts, but a reader does. The attack gets some if it still works then.
 */
export async function tell({ session, event, verdict }: Attack): Promise<ToldAttack | Problem> {
  for (const value of [withMoney(session), session]) {
    const source = { kind: 'json', value } as const;
    const opened = readSession(source);
    if ('problem' in opened) continue;
    const run = await PageRun.begin(opened, null, null);
    await run.extend(() => run.length > event);
    const frame = run.frame(Math.min(run.length, event + 1));
    if (frame.broken !== undefined && (frame.broken.property === verdict || value === session))
      return { source, ...toldAt(run, frame, frame.broken) };
  }
  return { problem: 'expected a broken promise in the attack, found none' };
}

function withMoney(file: Attack['session']): unknown {
  const { scenario } = file.session;
  if (typeof scenario === 'string') return file;
  const payers = new Set(scenario.workload.commands.map(({ account }) => account));
  const opening = [...payers].map((account) => ({ account, asset: 'USD', amount: '100' }));
  const workload = { ...scenario.workload, opening };
  return { ...file, session: { ...file.session, scenario: { ...scenario, workload } } };
}

function toldAt(run: PageRun, frame: Frame, broken: Broken): Omit<ToldAttack, 'source'> {
  const { promise, faults } = brokenWords(broken, frame);
  const inPayments = namerOf(run, frame.cursor);
  const acts = run.recording.log.commands.slice().filter(({ index }) => index < frame.cursor);
  return {
    facts: wholeSentence(inPayments(broken.because)),
    cause: faults,
    promise,
    event: broken.event,
    acts: acts.map((act) => ({
      event: act.index,
      at: act.at,
      text: wholeSentence(inPayments(actWords(run, act))),
    })),
  };
}

function actWords(run: PageRun, act: CommandEvent): string {
  const { command } = act;
  const lie = command.do === 'behave' ? run.assembly.manifest.behaviours[command.as] : undefined;
  return lie === undefined || !('replica' in command)
    ? commandWords(run, act)
    : `R${command.replica} is a liar: it ${lie.title}`;
}

/** Any protocol's verdict may name a value by the first four digits of its digest. */
function namerOf({ recording, assembly }: PageRun, cursor: number): (text: string) => string {
  const { manifest, application } = assembly;
  const { values } = recording.log;
  const summaries = new Map<string, MessageSummary>();
  for (const { index, sent } of recording.read(0)) {
    if (index >= cursor) break;
    for (const summary of sent.map(({ message }) => manifest.summary(message))) {
      const digits = summary.digest?.slice(0, 4);
      if (digits !== undefined && !summaries.has(digits)) summaries.set(digits, summary);
    }
  }
  return (text) => {
    const named = [...summaries].flatMap(([digits, { digest }]) => (text.includes(digits) && digest) || []);
    const key = values.keyOf(named, cursor, application.readOperation);
    return text.replace(
      /\b(?:(block|value) )?([0-9a-f]{4})\b…?/gi,
      (found, noun = 'value', digits: string) => {
        const { digest, view } = summaries.get(digits) ?? {};
        if (!digest) return found;
        const value = key.find((one) => one.digest === digest);
        // Only a value that is empty and has no rival lacks a letter.
        if (value === undefined)
          return `the empty ${noun.toLowerCase()} of ${manifest.viewWord ?? 'view'} ${view}`;
        return value.words ? `${value.letter} (${value.words})` : value.letter;
      },
    );
  };
}
