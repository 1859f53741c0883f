/** The protocols that have a model with a proof of agreement. Each has a folder here, with `proof.ts`. */
export const served: readonly string[] = ['pbft', 'tendermint', 'paxos'];
