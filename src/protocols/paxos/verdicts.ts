/**
 * The verdicts of Paxos (Paxos Made Simple, §2.1 and §2.2). They read only the trace. An acceptor has
 * accepted what it wrote to its disk, whether or not anybody hears of it.
 */
import {
  alwaysProperty,
  commitsIn,
  type Facts,
  factProperties,
  majority,
  type Property,
  type PropertyConfig,
  type ReplicaEvent,
  type ReplicaId,
  requestDigest,
  SlotMap,
  stated,
  type Violation,
  type World,
} from '../kit/index.ts';
import type { PaxosMessage, Proposal } from './messages.ts';

/** A proposal whose value is a digest, or these words. */
type Acceptance = Omit<Proposal, 'request'> & { readonly value: string };
const noOp = 'a no-op';

export function paxosProperties({ replicas, options }: PropertyConfig): readonly Property[] {
  const needed = Number(options.own?.acceptances) || majority(replicas);
  const ofAcceptors = factProperties(
    'paxos',
    {
      'promise-kept': [
        'No replica accepted below its promise.',
        promiseKept,
        ['persist', 'PREPARE', 'PROMISE'],
      ],
      'one-value': ['Each ballot had at most one value for a slot.', oneValue, ['persist']],
      'chosen-stays': [
        'Once a value was chosen, higher ballots had no other one.',
        (facts, event) => chosenStays(facts, event, needed),
        ['persist'],
      ],
    },
    ['one-value', 'chosen-stays'],
  );
  return [...ofAcceptors, learnedIsChosen(replicas, needed)];
}

function listAccepted({ effects }: ReplicaEvent): readonly Acceptance[] {
  return effects.flatMap((effect) => {
    if (effect.kind !== 'persist' || !effect.key.startsWith('accepted/') || effect.value === null) return [];
    const { ballot, slot, request } = effect.value as Proposal; // the record of an acceptor
    return { ballot, slot, value: request === null ? noOp : requestDigest(request) };
  });
}

/** A proposer promises its own ballot with its PREPARE. */
function promiseKept(facts: Facts, event: ReplicaEvent): string | null {
  const { replica, effects } = event;
  const name = `promise of ${replica}`;
  const promised = Number(facts.get(name) ?? 0);
  for (const effect of effects) {
    const sent = 'message' in effect ? (effect.message as PaxosMessage) : null; // honest replicas send these
    if (sent?.type === 'PREPARE' || sent?.type === 'PROMISE')
      facts.set(name, Math.max(promised, sent.ballot));
  }
  const low = listAccepted(event).find(({ ballot }) => ballot < promised);
  return low ? `R${replica} accepted in ballot ${low.ballot}, but had promised ballot ${promised}.` : null;
}

function oneValue(facts: Facts, event: ReplicaEvent): Violation | null {
  for (const { slot, ballot, value } of listAccepted(event)) {
    const first = facts.get(`${slot} in ${ballot}`) ?? value;
    facts.set(`${slot} in ${ballot}`, first);
    if (first === value) continue;
    const sentence = 'Both {first} and {value} were accepted for slot {slot} in ballot {ballot}.';
    return { replicas: [event.replica], ...stated(sentence, { first, value, slot, ballot }) };
  }
  return null;
}

/** Adds a member to the set of this name, and returns the set. */
function add(facts: Facts, name: string, member: string): readonly string[] {
  const members = new Set([...String(facts.get(name) ?? member).split(','), member]);
  facts.set(name, [...members].join());
  return [...members];
}

function acceptorsKey({ slot, ballot, value }: Acceptance): string {
  return `${slot} acceptors of ${value} in ${ballot}`;
}

/** P2a. The lower ballot may get its quorum before or after the higher one is accepted. */
function chosenStays(facts: Facts, event: ReplicaEvent, needed: number): Violation | null {
  for (const acceptance of listAccepted(event)) {
    const { slot, ballot, value } = acceptance;
    const highest = (candidate: string): number => Number(facts.get(`${slot} highest of ${candidate}`) ?? 0);
    const since = (candidate: string): number => Number(facts.get(`${slot} chose ${candidate}`) ?? Infinity);
    facts.set(`${slot} highest of ${value}`, Math.max(ballot, highest(value)));
    if (add(facts, acceptorsKey(acceptance), `${event.replica}`).length >= needed)
      facts.set(`${slot} chose ${value}`, Math.min(ballot, since(value)));
    const values = add(facts, `${slot} values`, value);
    for (const chosen of values) {
      const other = values.find((candidate) => candidate !== chosen && highest(candidate) > since(chosen));
      if (other === undefined) continue;
      const sentence = 'Ballot {low} chose {chosen} for slot {slot}, but ballot {high} has {other} there.';
      const because = { slot, chosen, other, low: since(chosen), high: highest(other) };
      return { replicas: [event.replica], ...stated(sentence, because) };
    }
  }
  return null;
}

/** Who has accepted one value in one ballot. */
interface Tally extends Omit<Acceptance, 'slot'> {
  readonly acceptors: readonly ReplicaId[];
}

type Tallies = SlotMap<readonly Tally[]>;

function findTally(tallies: Tallies, { slot, ballot, value }: Acceptance): Tally | undefined {
  return tallies.get(slot)?.findLast((tally) => tally.ballot === ballot && tally.value === value);
}

function addAcceptor(tallies: Tallies, acceptance: Acceptance, replica: ReplicaId, needed: number): void {
  const { slot, ballot, value } = acceptance;
  const before = findTally(tallies, acceptance);
  const known = before?.acceptors ?? [];
  if (known.length >= needed || known.includes(replica)) return;
  const others = tallies.get(slot)?.filter((tally) => tally !== before) ?? [];
  tallies.set(slot, others.concat({ ballot, value, acceptors: known.concat(replica) }));
}

/** §2.1: nobody learns a value that is not chosen. A liar may have accepted anything. */
function learnedIsChosen(replicas: number, needed: number): Property {
  const all = Array.from({ length: replicas }, (_, id) => id);
  const isQuorum = (known: readonly ReplicaId[], world: World): boolean =>
    all.filter((id) => world.hasLied(id) || known.includes(id)).length >= needed;
  return alwaysProperty<{ readonly tallies: Tallies }>(
    {
      id: 'paxos/learned-is-chosen',
      promise: 'Every value that a replica executed was chosen.',
      reads: ['persist', 'commit'],
      judge({ tallies }, event, world) {
        if (event.kind !== 'replica') return null;
        const { replica } = event;
        for (const acceptance of listAccepted(event)) addAcceptor(tallies, acceptance, replica, needed);
        for (const { slot, view: ballot, digest } of world.hasLied(replica) ? [] : commitsIn(event)) {
          const learned = { slot, ballot, value: digest ?? noOp };
          if (isQuorum(findTally(tallies, learned)?.acceptors ?? [], world)) continue;
          const sentence =
            'R{replica} executed {value} in slot {slot}, but ballot {ballot} had not chosen it.';
          return { replicas: [replica], ...stated(sentence, { replica, ...learned }) };
        }
        return null;
      },
    },
    { tallies: new SlotMap() },
  );
}
