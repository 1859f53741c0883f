/** What the page says about a search, beside what the command line says too. */

import { type Faulty, hasTwoTolerances } from '../../../core/kernel/verdicts/tolerance.ts';
import { attackWords as common, inSeconds } from '../../../explore/attack/text/attack.ts';
import type { SearchProgress } from '../../../explore/attack/text/progress.ts';

function labelLiars(faulty: Faulty): string {
  const label = `Liars among ${faulty.total} replicas`;
  if (faulty.work !== undefined) return label;
  const tolerated = faulty.safety.liars;
  if (!hasTwoTolerances(faulty)) return `${label} (${tolerated || 'none'} tolerated)`;
  return `${label} (agreement tolerates ${faulty.agreement.liars}, a client ${tolerated || 'none'})`;
}

export const attackWords = {
  ...common,
  question: (protocol = 'this protocol') => `Can the computer break ${protocol}?`,
  labels: {
    protocol: 'Protocol',
    bug: 'Rule to remove',
    replicas: 'Replicas',
    requests: 'Requests',
    goal: 'Goal',
  },
  goals: [
    { id: 'any', title: 'Violate any guarantee' },
    { id: 'fork', title: 'Make honest replicas disagree' },
  ],
  unread: (problem: string) => `The link was not understood: ${problem}.`,
  unsearched: 'Nothing was searched.',
  searchShown: 'Search with the settings shown here',
  noBug: 'None: keep all rules',
  liars: labelLiars,
  byWork:
    'This protocol needs honest miners to do more than half of the work, but a weaker liar can still ' +
    'get lucky.',
  powers:
    'The adversary decides which message arrives next, which one is lost, whose timer runs out, who ' +
    'crashes and what the liars say. It wins as soon as honest replicas violate a guarantee.',
  methods: [
    {
      name: 'Exhaustive search',
      says:
        'It tries every schedule of one step, then of two, and so on. A step is one message, timeout or ' +
        'restart. It finds the shortest attack, but each step multiplies the number of states.',
    },
    {
      name: 'Guided search',
      says: 'It tries long runs with random faults, and shortens an attack until every action is needed.',
    },
  ],
  figures: { states: 'States explored', depth: 'Depth in steps', runs: 'Random runs', left: 'Seconds left' },
  adversary: 'What the adversary can do',
  progressTitle: 'Progress of the search',
  coverage: 'What the search covered',
  searching: 'Searching for an attack …',
  shrinking: 'The search has found an attack, and is now shortening it …',
  cancel: 'Cancel',
  again: 'Search again',
  more: 'Change the replicas, the requests or the goal',
  how: 'How the computer searches',
  cancelled: (progress: SearchProgress) =>
    `The search was cancelled after ${inSeconds(progress)}, without finding a violation.`,
  failed: (problem: string) => `The search stopped: ${problem}.`,
  found: (progress: SearchProgress) => `Yes, it found an attack in ${inSeconds(progress)}.`,
  follow: 'Play the run, or read it in the table below.',
  acts: 'The attack as a table',
  findings: 'What went wrong',
  showTable: 'Show the table',
} as const;
