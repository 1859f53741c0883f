/** The runs of the generals. The commander’s input is attack, a round lasts 100 ms, and a message 40 ms. */
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

type Part = Pick<ScenarioSource, 'id' | 'title' | 'story' | 'commands'> & {
  readonly size?: Omit<ScenarioSource['protocol'], 'id'>;
  readonly violated?: string;
};

const kept = { agreement: 'holds', validity: 'holds', termination: 'holds' } as const;

function run({ size = { replicas: 4 }, violated, ...part }: Part): ScenarioSource {
  return {
    version: 1,
    ...part,
    protocol: { id: 'generals', ...size },
    network: { delayMs: { min: 40, max: 40 } },
    until: { quiet: true, ms: 2000, ...(violated && { violated }) },
    expect: { verdicts: violated ? { [violated]: 'violated' } : kept },
  };
}

/** Whatever it should say, the liar says attack to some, and retreat to the others. */
function twoFaced(replica: number, attack: readonly number[], retreat: readonly number[]) {
  return { atMs: 0, do: 'behave', replica, as: 'equivocate', a: retreat, b: attack } as const;
}

export const runs: readonly ScenarioSource[] = [
  run({
    id: 'generals-first',
    title: 'Byzantine generals: a lieutenant lies, and is outvoted',
    story: [
      'The commander orders attack. R3 tells the others that the order was retreat.',
      'R1 and R2 each hear attack twice and retreat once, so they attack. This is Figure 3 of the paper.',
      'They need not know who lied, and they cannot.',
    ],
    commands: [twoFaced(3, [], [1, 2])],
  }),
  run({
    id: 'generals-two-orders',
    title: 'Lie: the commander gives two orders',
    story: [
      'The commander tells R1 and R2 to retreat, and R3 to attack.',
      'The lieutenants pass on their orders, so all have the same three. All retreat.',
      'Under a lying commander, any order will do if all follow the same one.',
    ],
    commands: [twoFaced(0, [3], [1, 2])],
  }),
  run({
    id: 'generals-three',
    title: 'Lie: three generals are too few',
    story: [
      'The honest commander orders attack, and R2 tells R1 that the order was retreat.',
      'R1 cannot know who lies. It has a tie, and retreats. This is Figure 1 of the paper.',
      'No other rule would help, unless the generals sign their messages.',
    ],
    size: { replicas: 3, faults: 1 },
    commands: [twoFaced(2, [], [1])],
    violated: 'validity',
  }),
  run({
    id: 'generals-two-liars',
    title: 'Lie: two liars among four',
    story: [
      'The commander and R1 both tell R2 to retreat and R3 to attack.',
      'Each honest lieutenant has a majority for what the liars told it.',
      'Two liars call for seven generals, and a third round.',
    ],
    commands: [twoFaced(0, [3], [2]), twoFaced(1, [3], [2])],
    violated: 'agreement',
  }),
  run({
    id: 'generals-seven',
    title: 'Lie: two liars among seven, and a third round',
    story: [
      'The commander and R6 both tell three lieutenants to attack and two to retreat.',
      'In round 3, the lieutenants compare what R6 told them. Then all count the same votes.',
      'This is OM(2), and it takes 156 messages.',
    ],
    size: { replicas: 7 },
    commands: [twoFaced(0, [1, 2, 3], [4, 5, 6]), twoFaced(6, [1, 2, 3], [4, 5])],
  }),
  run({
    id: 'generals-more-rounds',
    title: 'Lie: more rounds do not replace more generals',
    story: [
      'Four generals run OM(2), which is made for seven. One liar is enough to break it.',
      'R1 always says retreat. Each report on an honest lieutenant now ends in a tie.',
      'So R2 and R3 retreat, although the honest commander ordered attack.',
    ],
    size: { replicas: 4, faults: 2 },
    commands: [twoFaced(1, [], [2, 3])],
    violated: 'validity',
  }),
  run({
    id: 'generals-honest',
    title: 'Byzantine generals: nobody lies',
    story: [
      'The commander orders attack. The lieutenants cannot know that it has told all of them the same.',
      'So each tells the others what it was ordered, and then follows the majority.',
      'Any one of the four generals could lie, and the others would still agree.',
    ],
  }),
];

export const bugs: readonly ScenarioSource[] = [
  run({
    id: 'bug-no-relay',
    title: 'Bug: lieutenants do not compare',
    story: [
      'With this bug, the lieutenants obey after round 1, and pass nothing on.',
      'The commander tells R1 and R2 to retreat, and R3 to attack.',
      'Each obeys, and none of them can notice the lie.',
    ],
    size: { replicas: 4, bugs: ['no-relay'] },
    commands: [twoFaced(0, [3], [1, 2])],
    violated: 'agreement',
  }),
  run({
    id: 'bug-flat-majority',
    title: 'Bug: one majority of all reports',
    story: [
      'With this bug, a lieutenant counts all reports equally, instead of one vote for each general.',
      'Two of seven lie, and most reports have passed through one of them.',
      'So the others retreat, although the honest commander ordered attack.',
    ],
    size: { replicas: 7, bugs: ['flat-majority'] },
    commands: [twoFaced(5, [], [1, 2, 3, 4, 6]), twoFaced(6, [], [1, 2, 3, 4, 5])],
    violated: 'validity',
  }),
  run({
    id: 'bug-tie-obeys',
    title: 'Bug: in a tie, obey the commander',
    story: [
      'With this bug, a lieutenant breaks a tie with the order that it received, not with the default.',
      'The commander tells two lieutenants to attack, and two to retreat.',
      'All count the same votes, and still they disagree.',
    ],
    size: { replicas: 5, bugs: ['tie-obeys'] },
    commands: [twoFaced(0, [1, 2], [3, 4])],
    violated: 'agreement',
  }),
];
