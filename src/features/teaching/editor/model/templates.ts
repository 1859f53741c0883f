/**
 * Goals, acts and rules that fit every protocol. The editor's menus offer them, and so does the form that
 * makes a challenge.
 */

export interface GoalTemplate {
  readonly label: string;
  /** The line below the label. */
  readonly line: string;
  readonly task: string;
}

/**
 * A draft takes the first one that only the teacher's acts reach.
 * @param view such as `term 2`
 */
export function goalsWith(view: string): readonly GoalTemplate[] {
  const [word = '', number] = view.split(' ');
  const known = ['term', 'round', 'epoch'].includes(word) ? word : 'view';
  return [
    goal('Agreement is broken', 'now: agreement is broken', 'Make honest replicas decide differently.'),
    goal('A guarantee is violated', 'now: a promise is broken', 'Violate a guarantee of the protocol.'),
    goal('A client still waits at the end', 'at the end: a client waits', 'Keep a client waiting.'),
    goal('Nobody leads at the end', 'at the end: nobody leads', 'Leave the replicas without a leader.'),
    goal('A liar is convicted', 'now: somebody is convicted', 'Let the honest replicas catch a liar.'),
    goal('A state hash differs', 'now: somebody differs', 'Make the ledger of one replica differ.'),
    goal(
      `A replica leads ${view} or a later one`,
      `now: somebody leads and ${known} >= ${number}`,
      `Force the replicas to choose a leader for ${view}.`,
    ),
    goal('A client is answered', 'now: a client is answered', 'Get a client its answer.'),
    goal('No guarantee is violated', 'always: not a promise is broken', 'Keep all guarantees.'),
  ];
}

/** Drafts that were stored with 0.8.0 or earlier may have this in place of a goal. */
export const NO_GOAL = goal(
  'No goal fits your moves. Insert one, or write it here.',
  'at the end: a client waits',
  'State what students must achieve.',
);

export function goalLines({ label, line }: GoalTemplate): string {
  return `- ${label}\n  ${line}`;
}

/** What each act does, by its label. */
export const ACTS: Readonly<Record<string, string>> = {
  Crash: 'crash {it}',
  Recover: 'recover {it}',
  Pause: 'pause {it}',
  Resume: 'resume {it}',
  'Wipe its disk': 'wipe {it}',
  'Let its timer run out': 'time out {it}',
  'Cut it off': 'isolate {it}',
  'Cut its link to {which}': 'cut {it} from {which}',
  'Heal its link to {which}': 'mend {it} from {which}',
  'Cut only the direction to {which}': 'cut {it} to {which}',
  'Heal only the direction to {which}': 'mend {it} to {which}',
  'Heal all links': 'heal',
  'Drop {type} to {which}': 'drop {type} from {it} to {which}',
  'Delay {type} to {which}': 'delay {type} from {it} to {which} by 500 ms',
  'Deliver {type} to {which}': 'deliver {type} from {it} to {which}',
  'Lie to {which}': 'let {it} deceive {which}',
  'Send 25 USD': 'pay 25 USD from account 1 to account 2',
};

export function actLines(label: string, does: string): string {
  return `- ${label}\n${does.includes('{it}') ? '  for: all\n' : ''}  do: ${does}`;
}

/** Lines of a challenge's head, by what they are for. */
export const RULES: Readonly<Record<string, string>> = {
  'Time limit': 'end: 5000 ms',
  'Maximum number of moves': 'moves: 5',
  'Maximum number of liars': 'liars: 1',
  'The par': 'par: 2 moves',
  'A different run for each student': 'seed: by name',
  'Several different solutions': 'tries: 2',
  'A prediction before the first move': 'question: Is it possible?',
};

function goal(label: string, line: string, task: string): GoalTemplate {
  return { label, line, task };
}
