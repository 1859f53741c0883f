/** The protocols with which we test a feature that does not depend on the protocol. The soak takes all. */
import { packs } from '../../../src/assembly/protocols.ts';
import { isSoak } from '../suite.ts';

/** One for each kind of board: logs, a tree, a graph and a table. Raft adds elections and crash faults. */
const SAMPLE = ['pbft', 'hotstuff', 'mysticeti', 'bracha', 'raft'];

export const samplePacks = packs.filter(({ definition }) => isSoak || SAMPLE.includes(definition.id));

export const sampleIds = samplePacks.map(({ definition }) => definition.id);

/** Those that take requests and keep a log. */
export const sampleLogIds = samplePacks.flatMap(({ definition }) =>
  definition.spec?.values ? [] : definition.id,
);

/** The scenario that the address of each one opens. */
export const sampleScenarios = samplePacks.map(({ scenarios }) => scenarios[0].id);
