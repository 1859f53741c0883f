/** The table "What is possible": the fewest replicas for f faults, by timing model and kind of fault. */

export interface PossibleCell {
  readonly problem: 'Broadcast' | 'Agreement' | 'Randomised agreement';
  readonly bound: string;
  readonly note: string;
  readonly source: string;
  /** By label: a protocol that meets the bound, or a run that fails beyond it. */
  readonly links: Readonly<Record<string, string>>;
}

export const TIMING_MODELS = [
  { part: 'synchrony', title: 'Synchrony', says: 'Delays have a known bound Δ.' },
  { part: 'partial synchrony', title: 'Partial synchrony', says: 'Δ holds from an unknown time, GST.' },
  {
    part: 'asynchrony',
    title: 'Asynchrony',
    says: 'Delays are finite but unbounded.',
    limit: 'FLP: no deterministic agreement',
  },
] as const;

export const FAULT_MODELS = [
  { part: 'crashes', title: 'Crashes' },
  { part: 'liars', title: 'Liars, no signatures' },
  { part: 'signatures', title: 'Liars, with signatures' },
] as const;

const DLS = 'Dwork, Lynch, Stockmeyer 1988';
const THREE_GENERALS = { 'Why three fail': '#/generals?run=generals-three' };
const THREE_REPLICAS = { 'Why three fail': '#/figure/quorums?n=3&f=1&q=2' };

export const POSSIBLE: Readonly<
  Record<(typeof TIMING_MODELS)[number]['part'], Record<(typeof FAULT_MODELS)[number]['part'], PossibleCell>>
> = {
  synchrony: {
    crashes: {
      problem: 'Agreement',
      bound: 'n ≥ f + 1',
      note: 'Silence proves a crash.',
      source: `${DLS}, Table I`,
      links: {},
    },
    liars: {
      problem: 'Broadcast',
      bound: 'n ≥ 3f + 1',
      note: 'Agreement has the same bound.',
      source: 'Lamport, Shostak, Pease 1982',
      links: { 'Byzantine generals': '#/generals', ...THREE_GENERALS },
    },
    signatures: {
      problem: 'Broadcast',
      bound: 'n ≥ f + 1',
      note: 'Agreement needs n ≥ 2f + 1.',
      source: 'Dolev, Strong 1983',
      links: { 'Dolev-Strong': '#/dolev-strong', 'Why f + 1 rounds': '#/dolev-strong?run=bug-round-short' },
    },
  },
  'partial synchrony': {
    crashes: {
      problem: 'Agreement',
      bound: 'n ≥ 2f + 1',
      note: 'A slow replica can look crashed.',
      source: `${DLS}, Theorem 4.3`,
      links: { Paxos: '#/paxos', Raft: '#/raft', 'Why half is too few': '#/paxos?run=paxos-disjoint' },
    },
    liars: {
      problem: 'Agreement',
      bound: 'n ≥ 3f + 1',
      note: 'The bound is the same as in synchrony.',
      source: `${DLS}, Table I`,
      links: THREE_GENERALS,
    },
    signatures: {
      problem: 'Agreement',
      bound: 'n ≥ 3f + 1',
      note: 'Signatures do not lower the bound.',
      source: `${DLS}, Theorem 4.4`,
      links: { PBFT: '#/pbft', ...THREE_REPLICAS },
    },
  },
  asynchrony: {
    crashes: {
      problem: 'Randomised agreement',
      bound: 'n ≥ 2f + 1',
      note: 'It terminates with probability 1.',
      source: 'Ben-Or 1983; Fischer, Lynch, Paterson 1985',
      links: { 'Ben-Or': '#/ben-or', 'Why it needs a coin': '#/ben-or?run=bug-no-coin' },
    },
    liars: {
      problem: 'Randomised agreement',
      bound: 'n ≥ 3f + 1',
      note: 'Reliable broadcast needs no coin.',
      source: 'Bracha 1987',
      links: { 'Bracha’s broadcast': '#/bracha', ...THREE_GENERALS },
    },
    signatures: {
      problem: 'Randomised agreement',
      bound: 'n ≥ 3f + 1',
      note: 'FLP holds with signatures, too.',
      source: 'Toueg 1984',
      links: THREE_REPLICAS,
    },
  },
};
