/** The rules of fetching and finality that chained protocols share. */
import type { RuleRow } from '../rules/define.ts';

const source = 'state transfer';

interface ChainWords {
  /** What the blocks of a chain are. */
  readonly counted: string;
}

const voted: ChainWords = { counted: 'notarised blocks' };

/**
 * The rules that the functions of this section cite, as rows for `defineRules`.
 * @param view the protocol's word for a view; the blanks have the same name
 * @param words what the blocks of a chain are
 */
export function chainRules<const V extends string>(view: V, { counted } = voted) {
  const block = `lock {digest} of ${view} {${view}}`;
  return {
    orphan: {
      title: 'orphan',
      appliedBy: 'keepOrphan',
      source,
      sentence: `B${block} has no place yet: its parent {parent} or an earlier block is missing.`,
      line: {
        when: 'I lack an ancestor of a block',
        action: 'I ask for it, and set the block aside until it arrives.',
      },
      refusals: { 'too-many-orphans': '{most} blocks of R{leader} already wait for their ancestors' },
    },
    connected: {
      title: 'connected',
      appliedBy: 'connect',
      source,
      sentence: `All ancestors of b${block} are here now.`,
      line: 'orphan',
      refusals: {
        'not-after-parent': `its parent belongs to ${view} {parent}, which is not before ${view} {${view}}`,
      },
    },
    executed: {
      title: 'executed',
      appliedBy: 'executeFinal',
      state: 'executed',
      source: 'state machine replication',
      sentence:
        `R{self} executes slot {slot}, the final block {digest} of ${view} {${view}}, ` +
        'with {requests:request}.',
      line: {
        when: 'a block is final',
        action: 'I execute its new requests after those of all earlier blocks, and reply.',
      },
    },
    conflict: {
      title: 'two final chains',
      appliedBy: 'finalise',
      source,
      sentence:
        `B${block} would be final as well, but block {own} is final here, on another chain. So more than f ` +
        'replicas are faulty. What is decided here stays.',
      line: {
        when: 'a block would be final on another chain than mine',
        action: 'I keep what I have decided.',
      },
    },
    'send-block': {
      title: 'send block',
      appliedBy: 'answerFetch',
      source,
      sentence: `R{to} gets b${block} with its proof.`,
      line: 'status',
      refusals: { 'unknown-block': 'this replica does not have the block' },
    },
    status: {
      title: 'status',
      appliedBy: 'answerStatus',
      source,
      sentence:
        `R{from} has {final} final and {length} ${counted}. It gets {answers:message} with what it ` +
        'lacks.',
      line: {
        when: 'a replica asks for a block, or its STATUS shows that it is behind',
        action: 'I send it what it lacks.',
      },
    },
  } as const satisfies Readonly<Record<string, RuleRow>>;
}

type Rows = ReturnType<typeof chainRules>;
export type ChainRule = keyof Rows;
export type ChainRefusal = {
  [K in ChainRule]: Rows[K] extends { readonly refusals: infer R } ? keyof R : never;
}[ChainRule];
