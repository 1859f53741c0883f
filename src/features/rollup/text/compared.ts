/** What the page of rollups says about waiting, about three kinds of rollup, and about their costs. */

export const rollupParts = {
  '': 'Play a story',
  compare: 'Why wait a week?',
  costs: 'Costs',
} as const;

const rollupLevels = {
  receipt: {
    name: 'Receipt',
    says: 'The sequencer has executed the batch.',
    risk: 'It can still change its mind.',
    real: 'after a second',
  },
  posted: {
    name: 'Posted',
    says: 'The batch is on the main ledger.',
    risk: 'A challenge can undo it.',
    real: 'after minutes',
  },
  final: {
    name: 'Final',
    says: 'Nobody refuted the batch in 20 ticks.',
    risk: 'Nobody can undo it.',
    real: 'after a week',
  },
  paid: {
    name: 'Paid out',
    says: 'The main ledger has paid out the money.',
    risk: 'Nobody can undo it.',
    real: 'minutes later',
  },
};

const provedLevels: typeof rollupLevels = {
  ...rollupLevels,
  posted: { ...rollupLevels.posted, risk: 'It is cancelled unless a proof follows.' },
  final: {
    ...rollupLevels.final,
    name: 'Proved',
    says: 'The provers signed the batch (simulated).',
    real: 'after hours',
  },
};

export type RollupLevel = keyof typeof rollupLevels;

/** From the first level to the last. */
export function levelsOf(isProved: boolean) {
  const words = isProved ? provedLevels : rollupLevels;
  return (Object.keys(words) as RollupLevel[]).map((level) => ({ level, ...words[level] }));
}

export const withdrawalWords = {
  tick: (tick: number | undefined) => (tick === undefined ? '' : ` in tick ${tick}`),
  real: (time: string) => `In real rollups, this happens ${time}.`,
  question: 'Why does a withdrawal take a week?',
  lieQuestion: 'Which design protects Alice’s money?',
  why:
    'The main ledger cannot take back money that it has paid out. The wait must be long enough ' +
    'even if a thief blocks the challengers for days.',
  clock: 'In this lab, 20 ticks stand for a week. Only the main ledger’s operator can advance the clock.',
} as const;

export function dayOfTick(tick: number): number {
  return Math.ceil((7 * tick) / 20);
}

interface Ending {
  readonly kind: string;
  readonly paid: number | undefined;
  readonly end: { readonly gains: { readonly alice: bigint; readonly sequencer: bigint } };
}

function compareEndings(endings: readonly Ending[]) {
  const robbed = endings.filter(({ end }) => end.gains.alice < 0n).map(({ kind }) => kind);
  if (robbed.length > 0) {
    const why = 'Waiting only helps if somebody obtains the payments and checks them.';
    return { says: `In a ${robbed.join(' and a ')}, the theft is final.`, why, isBroken: true };
  }
  if (endings.some(({ end }) => end.gains.sequencer < 0n)) {
    const why = 'The challenger or the provers stop the batch before anything is paid out.';
    return { says: 'The theft fails in all three designs.', why, isBroken: false };
  }
  const waits = endings.flatMap(({ paid }) => paid ?? []);
  const says =
    waits.length === 0
      ? 'The three designs are being simulated…'
      : 'Challengers need time to catch a false batch. ' +
        `A proof shortens the wait from ${dayOfTick(Math.max(...waits))} days ` +
        `to ${dayOfTick(Math.min(...waits))}.`;
  return { says, why: withdrawalWords.why, isBroken: false };
}

export const compareWords = {
  kinds: {
    rollup: { name: 'Rollup', says: 'It posts all payments and waits for challenges.' },
    validium: {
      name: 'Validium',
      says: 'It posts only the root and waits for challenges. Real validiums use a proof instead.',
    },
    'simulated-validity': {
      name: 'Validity proof (simulated)',
      says: 'It posts all payments together with a proof.',
    },
  },
  answer: compareEndings,
  steps: (kind: string) => `${kind}: step by step`,
  what: 'Story',
  cases: {
    honest: 'Alice withdraws',
    hidden: 'A theft with hidden payments',
    unasked: 'Nobody demands the hidden payments',
  },
  paid: (tick: number) => `Paid on day ${dayOfTick(tick)}`,
  safe: 'Alice keeps her money.',
  robbed: 'The theft is final.',
} as const;

export const costWords = {
  title: 'What does one payment cost the replicas?',
  says: 'The same payments are ordered first one by one, and then as a batch.',
  saves: (messages: number) => `A rollup needs ${Math.round(messages)} times fewer messages`,
  sends: (bytes: number) => `but it still sends ${Math.round(100 * bytes)} % of the bytes.`,
  because: 'The payments in a batch share their messages, but without a proof each needs its own signature.',
  table: 'All numbers, measured and by formula',
  batch: 'Payments in a batch',
  running: 'The replicas are ordering the payments…',
  replicas: 'Replicas',
  where: 'Where the payment is made',
  modes: {
    direct: 'On the main ledger',
    optimistic: 'In a rollup',
    validity: 'With a simulated proof',
  },
  efforts: { messages: 'Messages', bytes: 'Bytes from the leader', executions: 'Executions' },
  sources: { measured: 'measured', formula: 'formula' },
  lesson:
    'All payments of a batch share its messages. Their bytes shrink much less, because each payment keeps ' +
    'a signature of 64 bytes. A proof makes the signatures unnecessary. A run needs a second ' +
    'request to make a batch final, so it measures twice the messages and executions of the formula.',
  method: (protocol: string) =>
    `Each row is a run of ${protocol} in this browser, with one request in a slot and no checkpoint. The ` +
    'formula gives a request 2n(n − 1) messages and n executions, and a payment 118, 74 or 10 bytes for ' +
    'each of n − 1 replicas, with 220 more for its batch. It counts one request for a batch. ' +
    'The sequencer, the challengers and the provers also execute each payment.',
} as const;
