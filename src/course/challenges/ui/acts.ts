/** The acts that a challenge allows on one replica, as data for its menu. */
import { isolated, neighboursOf, rejoined } from '../../../app/controls/faults/links.ts';
import { endpointNames, othersThan } from '../../../app/format/names.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { hasContradiction, type Statement } from '../model/statements.ts';
import type { ActKind, Challenge } from '../model/types.ts';

export interface Act {
  readonly label: string;
  readonly does:
    | { readonly kind: 'commands'; readonly commands: readonly Intervention[]; readonly news?: string }
    | { readonly kind: 'ask' | 'sit' | 'accuse'; readonly replica: ReplicaId };
  /** Why it is impossible now; null if it is possible. */
  readonly refused: string | null;
}

export interface Situation {
  readonly challenge: Challenge;
  readonly frame: Frame;
  readonly info: RunInfo;
  readonly asked: readonly ReplicaId[];
  readonly statements: readonly Statement[];
}

export function actsOn(replica: ReplicaId, now: Situation): readonly Act[] {
  return now.challenge.acts.flatMap((kind) => acts[kind](replica, now));
}

const acts: Readonly<Record<ActKind, (replica: ReplicaId, now: Situation) => readonly Act[]>> = {
  crash(replica, { challenge, frame, info }) {
    if (frame.replicas[replica]?.status === 'crashed')
      return [command('Recover', [{ do: 'recover', replica }])];
    const crashed = new Set([
      replica,
      ...commandsIn(info).flatMap((one) => (one.do === 'crash' ? one.replica : [])),
    ]);
    const refused = crashed.size > challenge.crashes ? `Only ${challenge.crashes} replicas may crash.` : null;
    return [command('Crash', [{ do: 'crash', replica }], refused)];
  },
  cut: (replica, { frame }) => [
    neighboursOf(frame, replica).kept.length === 0
      ? command('Mend its links', rejoined(frame, replica))
      : command('Cut its links', [isolated(frame, replica)]),
  ],
  lie(replica, { challenge, frame, info }) {
    const lies = liesIn(commandsIn(info));
    const victims = lies.get(replica) ?? [];
    const isTooMany = !lies.has(replica) && lies.size >= challenge.liars;
    const refused = isTooMany
      ? `Only ${endpointNames([...lies.keys()])} may lie now. Undo takes a lie back.`
      : null;
    return othersThan(replica, frame.replicas.length).map((victim) => {
      const isLiedTo = victims.includes(victim);
      const next = new Map(lies).set(
        replica,
        isLiedTo ? victims.filter((id) => id !== victim) : [...victims, victim].sort(),
      );
      const does = {
        kind: 'commands',
        commands: lieCommands(next, frame),
        news: lieWords(next, frame),
      } as const;
      return { label: isLiedTo ? `Tell R${victim} the truth` : `Lie to R${victim}`, does, refused };
    });
  },
  ask: (replica, { asked }) => [
    {
      label: 'Ask what it was told',
      does: { kind: 'ask', replica },
      refused: asked.includes(replica) ? 'Its answers are in the table.' : null,
    },
  ],
  sit: (replica) => [{ label: 'See what it knows', does: { kind: 'sit', replica }, refused: null }],
  accuse: (replica, { statements }) => [
    {
      label: 'Accuse it',
      does: { kind: 'accuse', replica },
      refused: hasContradiction(statements) ? null : 'To accuse, find a contradiction first.',
    },
  ],
};

function command(label: string, commands: readonly Intervention[], refused: string | null = null): Act {
  return { label, does: { kind: 'commands', commands }, refused };
}

/** By liar, the replicas that it lies to. */
type Lies = ReadonlyMap<ReplicaId, readonly ReplicaId[]>;

export function liesIn(commands: readonly ScenarioCommand[]): Lies {
  // The cast holds because `lieCommands` wrote all lies of a challenge.
  return new Map(
    commands.flatMap((one) => (one.do === 'behave' ? [[one.replica, one.b as readonly ReplicaId[]]] : [])),
  );
}

/** With the leader, the liars tell two orders of the payments. Without it, they can only vote falsely. */
function lieCommands(lies: Lies, frame: Frame): readonly Intervention[] {
  const liars = [...lies.keys()];
  return [...lies].map(([replica, b]) => {
    const others = othersThan(replica, frame.replicas.length).filter((id) => !b.includes(id));
    if (!leads(lies, frame)) return { do: 'behave', replica, as: 'equivocate', a: others, b };
    const a = others.filter((id) => !liars.includes(id));
    return { do: 'behave', replica, as: 'collude', with: others.filter((id) => liars.includes(id)), a, b };
  });
}

function lieWords(lies: Lies, frame: Frame): string {
  const lie = leads(lies, frame)
    ? 'the two payments in the wrong order'
    : 'votes for something that was not proposed';
  const told = [...lies].map(
    ([liar, to]) => `R${liar} lies to ${to.length === 0 ? 'nobody' : endpointNames(to)}.`,
  );
  return `${told.join(' ')} Whoever is lied to gets ${lie}.`;
}

function leads(lies: Lies, { replicas }: Frame): boolean {
  return [...lies.keys()].some((id) => replicas[id]?.glyph?.leaders.includes(id));
}

export function commandsIn({ session }: RunInfo): readonly ScenarioCommand[] {
  // The engine writes the session as a file of this form.
  return (session as { session: { commands: readonly ScenarioCommand[] } }).session.commands;
}
