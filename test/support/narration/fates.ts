/** What has become of each message by a moment of the run, from the events and the commands alone. */
import type { Endpoint } from '../../../src/core/kernel/ids.ts';
import type { MessageSummary } from '../../../src/core/kernel/present.ts';
import { type Envelope, envelopeId } from '../../../src/core/kernel/trace.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';

export interface Fate extends MessageSummary {
  readonly envelope: Envelope;
  /** `missed`: its receiver was down, or a relay has failed. */
  state: 'in-flight' | 'arrived' | 'missed' | 'dropped' | 'cut' | 'lost' | 'withheld';
  isDelayed: boolean;
}

const LOSSES = { cut: 'cut', loss: 'lost', rule: 'dropped' } as const;

/** The messages of one link, in the order in which they were sent. */
export function listFates(run: PageRun, cursor: number, from: Endpoint, to: Endpoint): readonly Fate[] {
  const fates = new Map<string, Fate>();
  const update = (id: string, change: Partial<Fate>) => Object.assign(fates.get(id) ?? {}, change);
  for (const event of run.recording.slice(0, cursor)) {
    const arrived = event.input?.envelope ?? event.action?.envelope;
    if (arrived) update(envelopeId(arrived), { state: 'arrived' });
    if (event.kind === 'lost') update(envelopeId(event.envelope), { state: 'missed' });
    const command = event.kind === 'command' && event.refused === null ? event.command : undefined;
    if (command?.do === 'drop') update(command.message, { state: 'dropped' });
    if (command?.do === 'delay') update(command.message, { state: 'in-flight', isDelayed: true });
    for (const envelope of event.sent.filter((copy) => copy.from === from && copy.to === to))
      fates.set(envelopeId(envelope), {
        ...run.assembly.manifest.summary(envelope.message),
        envelope,
        state: LOSSES[envelope.lost] ?? (envelope.held ? 'withheld' : 'in-flight'),
        isDelayed: envelope.ruleDelay > 0,
      });
  }
  return [...fates.values()];
}
