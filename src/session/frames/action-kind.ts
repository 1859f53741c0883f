/** Sorts commands into the kinds that a user tells apart. Undo names the kind, and the diagram draws it. */
import type { CommandName } from '../../core/kernel/commands/types.ts';

const KINDS = {
  crash: 'crash',
  'lose-disk': 'disk loss',
  behave: 'lie',
  alter: 'lie',
  say: 'lie',
  control: 'takeover',
  choose: 'choice',
  corrupt: 'corruption',
  partition: 'partition',
  cut: 'cut',
  delay: 'delay',
  'delay-all': 'delay',
  drop: 'drop',
  'drop-all': 'drop',
  pause: 'pause',
  expire: 'timeout',
  recover: 'recovery',
  resume: 'resumption',
  heal: 'healing',
  mend: 'mending',
  lift: 'lifting',
  submit: 'request',
  retry: 'request',
  read: 'request',
  deliver: 'delivery',
  duplicate: 'copy',
  link: 'change',
  members: 'change',
  operator: 'change',
} as const satisfies Record<CommandName, string>;

export type ActionKind = (typeof KINDS)[CommandName] | 'honesty' | 'repair' | 'jump' | 'edit';

const FAULT_KINDS: readonly (ActionKind | undefined)[] = [
  'crash',
  'disk loss',
  'lie',
  'takeover',
  'corruption',
  'partition',
  'cut',
  'delay',
  'drop',
  'pause',
  'timeout',
  'copy',
  'change',
];

/** False for a request, a delivery, a liar's choice, and the end of a fault. */
export function beginsFault(command: { readonly do: string }): boolean {
  return FAULT_KINDS.includes(actionKind(command));
}

export function actionKind(command: { readonly do: string; readonly as?: unknown }): ActionKind | undefined {
  const kinds: Readonly<Record<string, ActionKind>> = KINDS;
  return command.as === 'honest' ? 'honesty' : kinds[command.do];
}
