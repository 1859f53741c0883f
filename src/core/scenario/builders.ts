/** Builders for the commands and payments that the scenarios of the catalogue have in common. */
import type { DisplayNames, Endpoint } from '../kernel/ids.ts';
import type { ScenarioSource } from './schema.ts';

export type Commands = NonNullable<ScenarioSource['commands']>;

/** A message that a liar is told to say. */
export type Said = Extract<Commands[number], { do: 'say' }>['content'];
type Links = NonNullable<NonNullable<ScenarioSource['network']>['links']>;

export function partition(atMs: number, ...groups: number[][]): Commands[number] {
  return { atMs, do: 'partition', groups };
}

/** Cuts the one-way link from each sender to each receiver. */
export function cuts(atMs: number, senders: readonly Endpoint[], receivers: readonly Endpoint[]): Commands {
  return senders.flatMap((from) => receivers.map((to) => ({ atMs, do: 'cut', from, to }) as const));
}

export function mends(atMs: number, senders: readonly Endpoint[], receivers: readonly Endpoint[]): Commands {
  return senders.flatMap((from) => receivers.map((to) => ({ atMs, do: 'mend', from, to }) as const));
}

/** Cuts a one-way link, and mends it later. */
export function cutUntil(atMs: number, untilMs: number, link: { from: Endpoint; to: Endpoint }): Commands {
  return [...cuts(atMs, [link.from], [link.to]), ...mends(untilMs, [link.from], [link.to])];
}

export function cutBothWays(atMs: number, a: Endpoint, b: Endpoint): Commands {
  return [...cuts(atMs, [a], [b]), ...cuts(atMs, [b], [a])];
}

export function drop(atMs: number, ...messages: readonly string[]): Commands {
  return messages.map((message) => ({ atMs, do: 'drop', message }));
}

export function crash(atMs: number, ...replicas: readonly number[]): Commands {
  return replicas.map((replica) => ({ atMs, do: 'crash', replica }));
}

export function recover(atMs: number, ...replicas: readonly number[]): Commands {
  return replicas.map((replica) => ({ atMs, do: 'recover', replica }));
}

/** The replica crashes, and recovers later. */
export function downUntil(atMs: number, untilMs: number, replica: number): Commands {
  return [...crash(atMs, replica), ...recover(untilMs, replica)];
}

/** A network in which every message takes this long, except on these links. */
export function fixedDelay(ms: number, ...links: Links) {
  return { delayMs: { min: ms, max: ms }, links };
}

/** One-way links that are cut from the start. */
export function cutLinks(from: Endpoint, receivers: readonly Endpoint[]): Links {
  return receivers.map((to) => ({ from, to, cut: true }));
}

/** The replica tells these composed lies from now on. */
export function tell(atMs: number, replica: number, ...lies: object[]): Commands[number] {
  return { atMs, do: 'behave', replica, as: 'tell', lies };
}

/** Two liars tell side `a` one thing and side `b` another, from the start. */
export function collude(first: number, second: number, sides: { a: number[]; b: number[] }): Commands {
  return [
    { atMs: 0, do: 'behave', replica: first, as: 'collude', with: [second], ...sides },
    { atMs: 0, do: 'behave', replica: second, as: 'collude', with: [first], ...sides },
  ];
}

/** The opening balances in USD, by account. */
export function balances(amounts: Readonly<Record<number, string>>) {
  return Object.entries(amounts).map(([id, amount]) => ({ account: Number(id), asset: 'USD', amount }));
}

/** A payment in USD. */
export function transfer(account: number, to: number, amount: string) {
  return { kind: 'transfer', account, to, asset: 'USD', amount } as const;
}

/** Account 1 spends its only bitcoin. All these payments have the same nonce, so only one can count. */
export function spendBitcoin(to: number) {
  return { kind: 'transfer', account: 1, to, asset: 'BTC', amount: '1', nonce: 0 } as const;
}

/** Cuts one of four replicas off from the others. */
export function isolate(replica: number, atMs: number): Commands[number] {
  const others = [0, 1, 2, 3].filter((id) => id !== replica);
  return partition(atMs, [replica], others);
}

/** Each scenario has the defaults, unless it says otherwise. */
export function withDefaults<D extends Partial<ScenarioSource>>(
  defaults: D,
  scenarios: readonly (Omit<ScenarioSource, keyof D> & Partial<ScenarioSource>)[],
) {
  return scenarios.map((scenario) => ({ ...defaults, ...scenario }));
}

/** The introduction's people come first. No payee has an initial that looks like the letter of a value. */
const PEOPLE = ['Alice', 'Tom', 'Susan', 'Victor', 'Wendy', 'Yusuf', 'Zoe', 'Uma', 'Paul', 'Olga'];

/** Names for the accounts from 1 on. Where there are only two, a liar's second payment goes to account 0. */
export function people(count: number): DisplayNames {
  const numbers = count === 2 ? [1, 2, 0] : Array.from({ length: count }, (_, index) => index + 1);
  return { accounts: Object.fromEntries(numbers.map((number, index) => [number, PEOPLE[index] ?? ''])) };
}
