/**
 * The banks of personal homework. Each is PBFT with one broken rule, a size and a lying leader. Hand-ins name
 * a bank by its seed, so the list is frozen.
 */

export interface BankRule {
  /** Links name the rule by it. */
  readonly id: string;
  /** What the rule of the paper demands, for the teacher. */
  readonly title: string;
  /** The prepared run of PBFT with which a lecturer can show why the rule is needed. */
  readonly run: string;
  /**
   * For each number of replicas, the seeds of the banks that R0 to R4 lead. There are no later leaders,
   * because each view doubles the timeout, and with it the time that a replay takes.
   */
  readonly seeds: Readonly<Record<number, readonly number[]>>;
  /** An option that lowers a quorum, or a planted bug. */
  readonly flaw: { readonly option: string } | { readonly bug: string };
}

export const BANK_RULES: readonly BankRule[] = [
  {
    id: 'one-vote',
    title: 'A replica votes for only one proposal in a slot',
    run: 'votes-twice',
    seeds: { 6: [160, 161, 162, 163, 164] },
    flaw: { bug: 'votes-twice' },
  },
  {
    id: 'prepare-quorum',
    title: 'A replica is prepared only with a quorum of votes',
    run: 'bug-short-prepare-quorum',
    // If A and B were both prepared, the smaller digest wins. With these seeds, that is always B.
    seeds: { 5: [251, 252, 255, 259, 260], 6: [261, 262, 264, 265, 267] },
    flaw: { option: 'prepareQuorum' },
  },
  {
    id: 'commit-quorum',
    title: 'A payment needs a quorum of COMMITs',
    run: 'bug-short-commit-quorum',
    seeds: { 5: [350, 351, 352, 353, 354], 6: [360, 361, 362, 363, 364] },
    flaw: { option: 'commitQuorum' },
  },
  {
    id: 'reports',
    title: 'A VIEW-CHANGE reports what its sender has prepared',
    run: 'bug-empty-prepared-set',
    seeds: { 5: [450, 451, 452, 453, 454], 6: [460, 461, 462, 463, 464] },
    flaw: { bug: 'empty-prepared-set' },
  },
  {
    id: 'view-change-quorum',
    title: 'A new leader needs a quorum of reports',
    run: 'lie-small-v',
    seeds: { 5: [550, 551, 552, 553, 554], 6: [560, 561, 562, 563, 564] },
    flaw: { option: 'viewChangeQuorum' },
  },
];

export interface Bank {
  /** The seed of its run, which no other bank has. */
  readonly seed: number;
  readonly rule: BankRule;
  readonly replicas: number;
  readonly leader: number;
}

export const ALL_BANKS: readonly Bank[] = BANK_RULES.flatMap((rule) =>
  Object.entries(rule.seeds).flatMap(([size, seeds]) =>
    seeds.map((seed, leader) => ({ seed, rule, replicas: Number(size), leader })),
  ),
);
