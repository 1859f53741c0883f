/** The protocols whose state the user can set up. Each has a folder here, with `solver.ts`. */
export const served: readonly string[] = ['pbft', 'raft', 'tendermint', 'paxos'];
