/**
 * What a failed robbery is told. Each item says what happened in the try, and gives no advice. All banks get
 * the same items, so that none points to the broken rule.
 */

export const PAYMENTS = [
  { letter: 'A', payee: 'Tom', other: 'Susan', account: 2, request: 'c0/1' },
  { letter: 'B', payee: 'Susan', other: 'Tom', account: 3, request: 'c1/1' },
] as const;

export type Payment = (typeof PAYMENTS)[number];

export const [TO_TOM, TO_SUSAN] = PAYMENTS;

export function whoPrepared({ letter }: Payment): string {
  return `who sends COMMIT for ${letter} and not lies`;
}

/** The items of `## Explanations`. The first that fits a try is shown. */
export function writeAccounts(honest: number, me: string, heir: string): string {
  const isLost = `number of who has paid account 2 = ${honest}\n  hopeless: yes`;
  const lacksSusan = 'nobody has paid account 3';
  return [
    writeSecondVote(isLost),
    writeSecondVote(lacksSusan),
    writeUnpaid(),
    writeNewView(honest, me, heir, isLost),
    ...PAYMENTS.map((payment) => writeAllPaid(payment, honest)),
    writeNewView(honest, me, heir, lacksSusan),
    writeEnd(heir),
  ].join('\n');
}

/** The voters for B have already heard a vote for A from the same replica. */
function writeSecondVote(condition: string): string {
  const twice = 'who sends PREPARE for A and sends PREPARE for B';
  const refusers = 'who refuses PREPARE and sends PREPARE for B and not sends PREPARE for A';
  return `- the second vote
  when: {number of ${twice}} > 0 and {number of ${refusers}} > 0
    and nobody sends VIEW-CHANGE
  if: ${condition}
  explain: {${twice}} voted for both A and B. But {${refusers}} had already got
    the vote for A, and a replica counts only the first vote of each sender. Nobody paid Susan.`;
}

/** Nobody pays Tom while the player leads. */
function writeUnpaid(): string {
  const viewChange = `- the view change
  when: somebody sends VIEW-CHANGE and nobody sends NEW-VIEW and nobody decides`;
  return `${viewChange} and {number of ${whoPrepared(TO_TOM)}} > 0
  if: nobody has paid account 2
  explain: {${whoPrepared(TO_TOM)}} had prepared A, but nobody had enough COMMITs to pay Tom
    when your time as the leader ran out.
${viewChange} and somebody sends PREPARE for A
  if: nobody has paid account 2
  explain: {who sends PREPARE for A} voted for A, but no replica got enough of these votes to be prepared
    before your time as the leader ran out. So nobody paid Tom.
${viewChange} and nobody sends PREPARE for A
  if: nobody has paid account 2
  explain: No replica had voted for A when your time as the leader ran out, so nobody paid Tom.`;
}

/** The player's own replica votes only in the next view, so its PREPARE shows what the NEW-VIEW proposed. */
function writeNewView(honest: number, me: string, heir: string, condition: string): string {
  return `- the new view
  when: ${heir} sends NEW-VIEW and {number of who has paid account 2} < ${honest}
  if: ${me} sends PREPARE for A and {number of who sends NEW-VIEW} = 1 and ${condition}
  explain: {${whoPrepared(TO_TOM)}} had prepared A, and one of the reports told ${heir} so. Its NEW-VIEW
    therefore kept A in slot 1, and B could only get slot 2.`;
}

function whoCaughtUp({ letter, account }: Payment): string {
  return `who has paid account ${account} and not sends COMMIT for ${letter}`;
}

function writeAllPaid(payment: Payment, honest: number): string {
  const { letter, payee, other, account } = payment;
  const late = whoCaughtUp(payment);
  return `- the news spread
  when: {number of ${late}} > 0
  if: number of who has paid account ${account} = ${honest}
  hopeless: yes
  explain: {${late}} had not prepared ${letter}, but a replica that had paid passed on the COMMITs
    that prove the decision. In the end everybody paid ${payee}, so nobody was left to pay ${other}.
- everybody paid ${payee}
  when: number of who has paid account ${account} = ${honest}
  hopeless: yes
  explain: Every honest replica prepared ${letter}, learnt that it was decided, and paid ${payee}. Nobody was
    left to pay ${other}.`;
}

function writeEnd(heir: string): string {
  const paidTom = '{who has paid account 2} paid Tom, but nobody paid Susan.';
  const votes = (payment: Payment): string => `${payment.letter} got the votes of
    {who sends PREPARE for ${payment.letter}}, and was prepared by {${whoPrepared(payment)}}.`;
  return `- the news spread
  when: {number of ${whoCaughtUp(TO_TOM)}} > 0
  explain: {${whoCaughtUp(TO_TOM)}} had not prepared A, but paid Tom too, because a replica that had paid
    passed on the COMMITs that prove the decision. Nobody paid Susan.
- B came second
  if: somebody has paid account 2 and somebody decides slot 2
  explain: ${paidTom} B was decided only in slot 2, when Alice’s money was spent.
- no new leader
  if: somebody has paid account 2 and nobody sends NEW-VIEW
  explain: ${paidTom} The next leader, ${heir}, did not get enough reports to take over. In the
    end, {who sends VIEW-CHANGE} had sent a VIEW-CHANGE, and you had cut off {who is cut off}.
- only Tom is paid
  if: somebody has paid account 2
  explain: ${paidTom} {who sends NEW-VIEW} took over. ${votes(TO_SUSAN)}
- only Susan is paid
  if: somebody has paid account 3
  explain: {who has paid account 3} paid Susan, but nobody paid Tom. ${votes(TO_TOM)}
- nobody is paid
  explain: Nobody was paid in time. ${votes(TO_TOM)} ${votes(TO_SUSAN)}`;
}
