/**
 * Checks what an explanation of a try says against the events of its run. It reads the finished sentences,
 * and knows nothing of the claims that chose them. Advice and general rules are beyond its reach.
 */
import type { ReplicaEvent } from '../../src/core/kernel/trace.ts';
import { listExecutions } from '../../src/features/course/script/service/payments.ts';
import type { PageRun } from '../../src/session/run/page-run.ts';

const ACCOUNTS = { Alice: 1, Tom: 2, Susan: 3 };
const WHO = /(?<![\w’])(?<who>(?:R\d+, )*(?:R\d+ and )?R\d+)/.source;
const NAME = '(?<name>Alice|Tom|Susan)';
const HUES = { proposal: /proposal/, vote: /vote|change/ };

/** What one replica has done up to a cursor. */
function readReplica(run: PageRun, cursor: number, id: number) {
  const { manifest, application } = run.assembly;
  const letterOf = (digest: string | null) => digest && run.recording.log.values.letterAt(digest, run.length);
  const events = run.recording.slice(0, cursor);
  const steps: ReplicaEvent[] = events.filter(({ kind, replica }) => kind === 'replica' && replica === id);
  const effects = steps.flatMap((step) => step.effects);
  const select = (envelopes, kind: string, letter?: string) =>
    envelopes.filter(({ message }) => {
      const { type, digest } = manifest.summary(message);
      const hue = manifest.messages.find((style) => style.type === message.type)?.hue;
      const isKind = HUES[kind]?.test(hue) ?? [type, message.type].includes(kind);
      return isKind && (letter === undefined || letterOf(digest) === letter);
    });
  const sent = events.flatMap((event) => event.sent).filter(({ from }) => from === id);
  const received = steps.flatMap(({ input }) => input.envelope ?? []);
  const commands = events.flatMap(({ command, refused }) => (command && !refused ? command : []));
  return {
    ...run.frame(cursor).replicas[id],
    hasCrashed: commands.some((command) => command.do === 'crash' && command.replica === id),
    hasCutLink: run.frame(cursor).cuts.some(([from]) => from === id),
    hasRefused: effects.some(({ kind }) => kind === 'refuse'),
    hasSent: (kind: string, letter?: string) => select(sent, kind, letter).length > 0,
    hasReceived: (kind: string, letter?: string) => select(received, kind, letter).length > 0,
    /** The replica itself counts as one. */
    countSenders: (kind: string) => new Set([id, ...select(received, kind).map(({ from }) => from)]).size,
    hasDecided: (letter?: string) =>
      effects.some(({ kind, digest }) => kind === 'commit' && (!letter || letterOf(digest) === letter)),
    hasPaid: (name: string) =>
      listExecutions(id, { run, from: 0, to: cursor }).some(
        ({ request, isPaid }) =>
          isPaid && application.readOperation(request.operation)?.row.to === ACCOUNTS[name],
      ),
    balanceOf: (name: string, asset: string) =>
      application.balance(run.recording.stateAt(id, cursor)?.application ?? application.genesis, {
        account: ACCOUNTS[name],
        asset,
      }),
  };
}

type Replica = ReturnType<typeof readReplica>;
type Test = (replica: Replica, words: Record<string, string>) => boolean;

const isHonest = ({ behaviour }: Replica): boolean => behaviour === 'honest';
const hasPaid: Test = (replica, { name }) => replica.hasPaid(name);
const hasNotPaid: Test = (replica, { name }) => !isHonest(replica) || !replica.hasPaid(name);

/** A clause must be true of each replica that it names, or of all if it names none. */
const CLAUSES: readonly (readonly [string, Test])[] = [
  [`${WHO} (?:[^.R]*(?:and|so it|but) )?paid ${NAME}`, hasPaid],
  [`[Nn]o(?:body| honest replica) (?:had |ever )?paid ${NAME}`, hasNotPaid],
  [`${NAME}(?: and \\w+)? ha(?:s|ve) not been paid`, hasNotPaid],
  [
    'nobody was paid|No honest replica paid anybody',
    (one) => ['Tom', 'Susan'].every((name) => hasNotPaid(one, { name })),
  ],
  ['only Susan was paid', (one) => hasNotPaid(one, { name: 'Tom' })],
  [
    `(?<=${NAME}[^.]* (?:has|but) )(?<amount>\\d\\S*\\s(?<asset>[A-Z]+)) at ${WHO}`,
    (one, { name, amount, asset }) => one.balanceOf(name, asset) === amount,
  ],
  [
    `${WHO} (?:[^.R]*and )?(?:decided|committed|learned that) (?<letter>[A-Z]\\b)?`,
    (one, { letter }) => one.hasDecided(letter),
  ],
  [`${WHO} (?:[^.R]*and )?(?:sent|signed) (?<type>[A-Z-]{3,})\\b`, (one, { type }) => one.hasSent(type)],
  [
    `${WHO} (?:proposed (?:(?<letter>[A-Z])\\b|a block)|made a proposal)`,
    (one, { letter }) => one.hasSent('proposal', letter),
  ],
  [
    `${WHO} received the proposal of (?<letter>[A-Z])`,
    (one, { letter }) => one.hasReceived('proposal', letter),
  ],
  [`${WHO} received your (?<type>[A-Z-]{3,})`, (one, { type }) => one.hasReceived(type)],
  [
    'No replica received your (?<type>[A-Z-]{3,})',
    (one, { type }) => !isHonest(one) || !one.hasReceived(type),
  ],
  [
    `(?<type>[A-Z-]{3,}) (?:message |also )?(?:reached|carried the certificate to) ${WHO}`,
    (one, { type }) => one.hasReceived(type),
  ],
  [`proposal carried the certificate to ${WHO}`, (one) => one.hasReceived('proposal')],
  [`(?:[Tt]he votes reached|came first at) ${WHO}`, (one) => one.hasReceived('vote') || one.hasSent('vote')],
  [
    `${WHO} (?:each |still )?(?:collected|received|had) (?<count>\\d+) (?<kind>vote|[A-Z-]{3,})s`,
    (one, { count, kind }) => one.countSenders(kind) >= Number(count),
  ],
  [
    `${WHO} (?:had prepared|got enough votes to prepare|saw that) (?<letter>[A-Z])\\b`,
    (one, { letter }) => one.hasReceived('vote', letter),
  ],
  [`${WHO} had prepared \\w, and reported`, (one) => isHonest(one) && one.hasSent('VIEW-CHANGE')],
  [`${WHO} forwarded`, (one) => one.hasSent('REQUEST')],
  [`${WHO} (?:took over|their new leader|became the leader)`, ({ id, glyph }) => glyph?.leaders.includes(id)],
  ['No new leader took over', (one) => !one.hasSent('NEW-VIEW')],
  [`${WHO} refused (?:the|your)`, (one) => one.hasRefused],
  [`${WHO} (?:crashed|(?:is |are )?down)\\b`, (one) => one.hasCrashed],
  [`links? from ${WHO} (?:is|are) cut`, (one) => one.hasCutLink],
  [`${WHO} was (?:still )?honest`, isHonest],
  [`(?:Your liar|the lying) ${WHO}`, (one) => !isHonest(one)],
  [`${WHO} was your only liar`, (one) => !isHonest(one)],
  ['No replica lied', isHonest],
];

/** These clauses name exactly the honest replicas of which they are true. */
const EXCLUSIVE: readonly (readonly [string, Test])[] = [
  [`Only ${WHO} paid ${NAME}`, hasPaid],
  [`Only ${WHO} sent (?<type>[A-Z-]{3,})`, (one, { type }) => one.hasSent(type)],
  [`${WHO} paid \\w+, but no other honest replica decided`, (one) => one.hasDecided()],
];

export interface CheckedClause {
  readonly text: string;
  readonly isTrue: boolean;
}

/** @param cursors the moment that is shown, and the end of the try; a clause may speak of either */
export function checkClauses(text: string, run: PageRun, cursors: readonly number[]): CheckedClause[] {
  const ids = Array.from({ length: run.assembly.plan.replicas }, (_, id) => id);
  const moments = cursors.map((cursor) => ids.map((id) => readReplica(run, cursor, id)));
  const check = (clauses: typeof CLAUSES, isExclusive: boolean): CheckedClause[] =>
    clauses.flatMap(([pattern, test]) =>
      [...text.matchAll(new RegExp(pattern, 'g'))].map(({ 0: clause, groups: words = {} }) => {
        const named = words.who?.match(/\d+/g).map(Number) ?? ids;
        const fits = (one: Replica): boolean =>
          named.includes(one.id) ? test(one, words) : !(isExclusive && isHonest(one) && test(one, words));
        return { text: clause, isTrue: moments.some((replicas) => replicas.every(fits)) };
      }),
    );
  const paid = [...text.matchAll(new RegExp(`${NAME} was (?:then )?paid`, 'g'))].map(([clause, name]) => ({
    text: clause,
    isTrue: moments.flat().some((one) => one.hasPaid(name)),
  }));
  return [...check(CLAUSES, false), ...check(EXCLUSIVE, true), ...paid];
}
