/** The protocols that have practice. Each has a folder here, with `practice.ts` and `exam.ts`. */
export const served: readonly string[] = ['pbft', 'raft', 'tendermint', 'paxos', 'hotstuff'];
