/** Names a fault so that the name can follow "with" and "without". */
import { parseEnvelopeId } from '../../../core/kernel/trace.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { endpointName, endpointNames, formatCount, plural } from '../../../core/text/names.ts';

const OF_REPLICAS: Readonly<Record<string, string>> = {
  crash: 'crash',
  'lose-disk': 'disk loss',
  pause: 'pause',
  behave: 'lie',
  corrupt: 'corruption',
  expire: 'early timeout',
};

const OF_MESSAGES: Readonly<Record<string, string>> = {
  drop: 'dropped',
  'drop-all': 'dropped',
  delay: 'delayed',
  'delay-all': 'delayed',
  duplicate: 'doubled',
};

/** A name lists at most this many replicas. */
const MAX_NAMED = 3;

/**
 * "R0’s crash", "the dropped PREPARE from R1 to R2"
 * @param type the type of the message that the first command is about, if it is known
 */
export function faultName(causes: readonly [SingleCommand, ...SingleCommand[]], type: string | null): string {
  const [first] = causes;
  switch (first.do) {
    case 'partition':
      return 'the partition';
    case 'cut':
    case 'link': {
      const done = first.do === 'cut' ? 'cut' : 'changed';
      if (causes.length > 1) return `the ${causes.length} ${done} links`;
      return `the ${done} link from ${endpointName(first.from)} to ${endpointName(first.to)}`;
    }
    case 'drop-all':
    case 'delay-all': {
      const from = first.from ? ` from ${endpointNames(first.from)}` : '';
      const to = first.to ? ` to ${endpointNames(first.to)}` : '';
      return `the ${OF_MESSAGES[first.do]} ${first.type ? `${first.type} ` : ''}messages${from}${to}`;
    }
    case 'drop':
    case 'delay':
    case 'duplicate': {
      const done = OF_MESSAGES[first.do];
      if (causes.length > 1) return `the ${causes.length} ${done} messages`;
      const { from, to } = parseEnvelopeId(first.message);
      return `the ${done} ${type ?? 'message'} from ${endpointName(from)} to ${endpointName(to)}`;
    }
    default:
      return replicaFaultName(causes, OF_REPLICAS[first.do] ?? 'fault');
  }
}

function replicaFaultName(causes: readonly SingleCommand[], noun: string): string {
  const replicas = causes.flatMap((command) => ('replica' in command ? command.replica : []));
  if (replicas.length === 1) return `${endpointNames(replicas)}’s ${noun}`;
  const who = replicas.length > MAX_NAMED ? formatCount(replicas.length, 'replica') : endpointNames(replicas);
  return `the ${noun} of ${who}`;
}

/** Says which of the other actions are impossible without the fault. Null if there is none. */
export function leftOutWords(actions: readonly string[]): string | null {
  const [first] = actions;
  if (first === undefined) return null;
  return actions.length === 1
    ? `One other action is not possible without this fault, so it is left out: ${first}.`
    : `${actions.length} other actions are not possible without this fault, so they are left out. ` +
        `The first is that ${first}.`;
}

interface SideEffects {
  /** The later actions that have lost their message, in words. */
  readonly unmatched: readonly string[];
  /** The later actions that the simulator now refuses, in words. */
  readonly refused: readonly string[];
  /** The names of later faults that now continue an earlier one. */
  readonly merged?: readonly string[];
  readonly lostNotes?: number;
}

/** The notice after a change of the script. Empty if all other actions are still possible. */
export function sideEffectWords({ unmatched, refused, merged = [], lostNotes = 0 }: SideEffects): string {
  const describe = (words: readonly string[], one: string, many: string): string[] => {
    if (words.length === 0) return [];
    if (words.length === 1) return [`One later action ${one}: ${words[0]}.`];
    return [`${formatCount(words.length, 'later action')} ${many}. The first is that ${words[0]}.`];
  };
  const sentences = [
    ...describe(
      unmatched,
      'no longer finds its message, so it is removed',
      'no longer find their messages, so they are removed',
    ),
    ...describe(refused, 'now has no effect', 'now have no effect'),
    ...merged.map((name) => `The new fault now includes ${name}, which was planned for later.`),
    ...(lostNotes === 0
      ? []
      : [`${formatCount(lostNotes, 'later note is', 'later notes are')} removed too.`]),
  ];
  const count = unmatched.length + refused.length + merged.length + lostNotes;
  return count === 0 ? '' : `${sentences.join(' ')} Undo brings ${plural(count, 'it', 'them')} back.`;
}
