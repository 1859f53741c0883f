/**
 * What the rest of the code must know about each command, in one table. Code asks this table, or has an
 * exhaustive switch. It keeps no list of command names, because the compiler cannot check such a list.
 */
import type { CommandName } from './types.ts';

interface CommandTraits {
  /**
   * What the command changes, whichever fields it has. A command that cuts the links of one replica affects
   * `links`. The switches for that part then need a case for it.
   */
  readonly affects: 'replica' | 'links' | 'message' | 'client' | 'operator';
  /** It ends the process of its replica. */
  readonly stopsReplica?: true;
  /** It changes or destroys what its replica has stored, so the replica counts as faulty. */
  readonly damagesState?: true;
  /** It makes a replica lie, or works only on a liar. */
  readonly isLie?: true;
  /** It only decides when messages and timers arrive, or if. A minimised schedule replaces it. */
  readonly isTiming?: true;
  /** It can cause a delay although all replicas stay connected. The waits that it concerns restart. */
  readonly restartsWait?: true;
  /** It can bring back a replica or a link, so that a replica has something to catch up on. */
  readonly mayRepair?: true;
  /** It needs no message, timer or state that an event has made. So it can come before the first event. */
  readonly worksAtStart?: true;
  /** The step that follows it shows what it did. So the explanation of an attack gives it no line. */
  readonly showsInNextStep?: true;
  /** It is refused under a protocol that has inputs in place of requests. */
  readonly needsRequests?: true;
}

const commandTraits = {
  crash: { affects: 'replica', stopsReplica: true, worksAtStart: true },
  recover: { affects: 'replica', mayRepair: true },
  'lose-disk': { affects: 'replica', stopsReplica: true, damagesState: true, worksAtStart: true },
  pause: { affects: 'replica', isTiming: true, worksAtStart: true },
  resume: { affects: 'replica', isTiming: true, worksAtStart: true, mayRepair: true },
  corrupt: { affects: 'replica', damagesState: true },
  behave: { affects: 'replica', isLie: true, worksAtStart: true },
  control: { affects: 'replica', isLie: true, worksAtStart: true, showsInNextStep: true },
  choose: { affects: 'replica', isLie: true, worksAtStart: true, showsInNextStep: true },
  expire: { affects: 'replica', isTiming: true, restartsWait: true, showsInNextStep: true },
  submit: { affects: 'client', worksAtStart: true, needsRequests: true },
  retry: { affects: 'client', isTiming: true, showsInNextStep: true, needsRequests: true },
  partition: { affects: 'links', isTiming: true, worksAtStart: true, mayRepair: true },
  heal: { affects: 'links', isTiming: true, worksAtStart: true, mayRepair: true },
  cut: { affects: 'links', isTiming: true, worksAtStart: true },
  mend: { affects: 'links', isTiming: true, worksAtStart: true, mayRepair: true },
  link: { affects: 'links', isTiming: true, restartsWait: true, worksAtStart: true, mayRepair: true },
  drop: { affects: 'message', isTiming: true, restartsWait: true },
  deliver: { affects: 'message', isTiming: true, showsInNextStep: true },
  duplicate: { affects: 'message' },
  delay: { affects: 'message', isTiming: true, restartsWait: true },
  alter: { affects: 'message', isLie: true, showsInNextStep: true },
  say: { affects: 'replica', isLie: true, showsInNextStep: true },
  'drop-all': { affects: 'links', isTiming: true, restartsWait: true, worksAtStart: true },
  'delay-all': { affects: 'links', isTiming: true, restartsWait: true, worksAtStart: true },
  lift: { affects: 'links', isTiming: true, restartsWait: true, worksAtStart: true, mayRepair: true },
  read: { affects: 'client' },
  members: { affects: 'client' },
  operator: { affects: 'operator' },
} as const satisfies Record<CommandName, CommandTraits>;

/** The commands among `C` whose row in the table fits `Traits`. */
export type CommandWith<C, Traits> = C & {
  readonly do: { [N in CommandName]: (typeof commandTraits)[N] extends Traits ? N : never }[CommandName];
};

export const commandNames: readonly CommandName[] = Object.keys(commandTraits).filter(isCommandName);

export function isCommandName(name: string): name is CommandName {
  return Object.hasOwn(commandTraits, name);
}

/** Like `hasTrait`, it also takes a command that is not checked yet. It is false for an unknown name. */
export function affects<C extends { readonly do: string }, Part extends CommandTraits['affects']>(
  command: C,
  part: Part,
): command is CommandWith<C, { affects: Part }> {
  return traitsOf(command.do)?.affects === part;
}

export function hasTrait<
  C extends { readonly do: string },
  Trait extends Exclude<keyof CommandTraits, 'affects'>,
>(command: C, trait: Trait): command is CommandWith<C, Record<Trait, true>> {
  return traitsOf(command.do)?.[trait] === true;
}

function traitsOf(name: string): CommandTraits | undefined {
  return isCommandName(name) ? commandTraits[name] : undefined;
}
