/** The questions that the runs of Raft answer, in the words of Ongaro and Ousterhout. */
import type { Questions } from '../../../core/scenario/questions.ts';

export const questions: Questions = {
  'raft-first': {
    questions: ['How is a leader elected?', 'When is a log entry committed?'],
    moment: { on: 'leader' },
    secondMoment: { on: 'decided' },
  },
  'raft-split-vote': {
    questions: [
      'What happens if two candidates start an election at the same time?',
      'How is a split vote resolved?',
    ],
    moment: { on: 'VOTE' },
    secondMoment: { on: 'raft/campaign', nth: 2 },
  },
  'raft-figure-7': {
    questions: [
      'How does a new leader repair the inconsistent logs of its followers (Figure 7)?',
      'What happens to uncommitted entries when the leader crashes?',
    ],
    moment: { on: 'raft/store' },
  },
  'raft-figure-8': {
    questions: [
      'Is an entry safe once it is replicated on a majority (Figure 8)?',
      'Why does a leader not commit entries from previous terms by counting replicas?',
    ],
    answer:
      'An entry from a previous term can still be overwritten, because a server whose last entry is ' +
      'newer can be elected without it. So a leader only counts replicas for entries of its own term. ' +
      'If a new leader appends none, the last entry of its log is never committed.',
    moment: { on: 'decided' },
  },
  'raft-deaf-leader': {
    questions: [
      'What if the leader can send heartbeats but cannot receive anything?',
      'Can an asymmetric network partition stop the cluster although a majority is connected?',
    ],
    moment: { on: 'HEARTBEAT' },
  },
  'raft-check-quorum': {
    questions: [
      'What does a leader with CheckQuorum do when it loses contact with the majority?',
      'Why does a server ignore RequestVote while it hears from a current leader?',
    ],
    answer:
      'R0 hears from no majority for an election timeout, so it steps down, and the others elect R1. R0 ' +
      'can still send, and asks for votes in ever higher terms. The others ignore that while they hear ' +
      'from R1, or R0 would depose a healthy leader again and again.',
    moment: { on: 'raft/unheard' },
    secondMoment: { on: 'raft/campaign' },
  },
  'raft-pre-vote': {
    questions: [
      'What happens when a partitioned server rejoins a cluster that uses pre-vote?',
      'Why is the Pre-Vote phase needed?',
    ],
    moment: { on: 'heal' },
  },
  'raft-high-term': {
    questions: ['What if a follower returns with a high term, and there is no pre-vote?'],
    moment: { on: 'raft/deposed' },
  },
  'raft-both-sides': {
    questions: [
      'What if both sides of a partition take writes?',
      'What becomes of the entries of a leader in the minority?',
    ],
    moment: { on: 'decided' },
    secondMoment: { on: 'decided', nth: 2 },
  },
  'raft-read-index': {
    questions: [
      'Can a leader in a minority partition return stale data?',
      'How does ReadIndex make read-only queries linearizable?',
    ],
    answer:
      'With ReadIndex, it returns nothing. Before a leader answers a read, a majority must confirm that ' +
      'it still leads. R0 is cut off and gets no confirmation, so the client asks again, and the new ' +
      'leader R1 gives the current balance.',
    moment: { on: 'raft/read' },
    secondMoment: { on: 'raft/read-answered' },
  },
  'raft-double-vote': {
    questions: [
      'Does Raft tolerate Byzantine faults?',
      'What if a malicious server votes for two candidates?',
    ],
    answer:
      'Raft tolerates only crashes. Two majorities may share just one server, and here that is the liar ' +
      'R2. It votes for both R0 and R1, so term 1 has two leaders, which commit different payments in ' +
      'slot 2.',
  },
  'raft-fake-log': {
    questions: ['What if a candidate lies about how up-to-date its log is?'],
  },
  'raft-two-values': {
    questions: [
      'What if a server pretends to be the leader without an election?',
      'Do followers verify that their leader was really elected?',
    ],
  },
  'raft-usurper': {
    questions: ['What if a malicious server claims to lead a higher term?'],
    answer:
      'Followers obey any server that claims a higher term. The liar R2 tells R1 that slot 3 is ' +
      'committed and empty. It also helps R0 to commit a payment in that slot, so two honest servers ' +
      'disagree.',
  },
  'raft-early-commit': {
    questions: ['What if the leader lies about its commit index?'],
    answer:
      'A follower cannot check that a majority stores an entry, so it believes the leader. The liar R2 ' +
      'wins a fair election, and tells R1 that another entry is committed in slot 1. R0 and R1 then ' +
      'disagree.',
  },
  'raft-false-acknowledgement': {
    questions: ['What if a follower acknowledges an entry that it does not keep?'],
  },
  'raft-term-bomb': {
    questions: [
      'What if a server keeps starting elections with ever higher terms?',
      'Can one malicious server stop all progress?',
    ],
    moment: { on: 'raft/deposed', nth: 2 },
  },
  'raft-members': {
    questions: [
      'How is a single server added to the cluster or removed from it?',
      'What happens when the leader removes itself from the configuration?',
    ],
    moment: { on: 'raft/members' },
    secondMoment: { on: 'raft/retired' },
  },
  'raft-removed-server': {
    questions: ['Can a server that was removed from the configuration disrupt the cluster?'],
    moment: { on: 'raft/deposed' },
  },
  'raft-joint-consensus': {
    questions: [
      'How does joint consensus change the cluster membership?',
      'Which majorities are needed while the old and the new configuration both apply?',
    ],
    moment: { on: 'raft/members' },
    secondMoment: { on: 'APPENDED' },
  },
  'bug-old-term-counted': {
    questions: ['What if a leader commits an entry from a previous term once a majority stores it?'],
  },
  'bug-any-candidate': {
    questions: [
      'What if a candidate with an outdated log could be elected?',
      'Why must a candidate’s log be at least as up-to-date as the voter’s?',
    ],
    answer:
      'Followers copy the leader’s log, so a leader that lacks a committed entry would erase it. Here R1 ' +
      'wins with an empty log. The election restriction prevents this, because every majority includes a ' +
      'voter that stores the entry.',
  },
  'bug-vote-forgotten': {
    questions: [
      'What if a server forgets its vote when it restarts?',
      'Why must votedFor be on stable storage?',
    ],
    answer:
      'It can vote twice in one term, so that term can have two leaders. R0 wins term 1, restarts, and ' +
      'then gives R2 its vote for the same term.',
  },
  'bug-commit-unchecked': {
    questions: [
      'What if a follower adopts leaderCommit without comparing its log with the leader’s?',
      'Why is commitIndex the minimum of leaderCommit and the index of the last new entry?',
    ],
    answer:
      'Beyond the entries that it has compared, a follower may hold those of an old leader. Here R0 ' +
      'hears that slot 1 is committed, and executes its own old entry in place of the leader’s.',
  },
  'bug-always-truncate': {
    questions: [
      'What if an old AppendEntries request arrives late?',
      'Why may a follower truncate its log only if an entry conflicts?',
    ],
    answer:
      'A late request carries fewer entries than the follower has acknowledged since. With this bug, R1 ' +
      'deletes the rest, including a committed payment, and then leads without it. A correct follower ' +
      'keeps all entries that do not conflict.',
  },
  'bug-own-length-acked': {
    questions: [
      'What if a follower acknowledges the length of its whole log?',
      'Why may matchIndex cover only entries that are known to match the leader’s?',
    ],
  },
  'bug-small-majority': {
    questions: [
      'What if fewer than a majority could elect a leader and commit?',
      'How does Raft prevent split brain in a network partition?',
    ],
    answer:
      'With smaller quorums, both sides of a partition elect a leader, and they commit different ' +
      'payments in slot 1. Raft requires a majority, and at most one side can have one.',
  },
  'bug-no-step-down': {
    questions: [
      'What if a leader ignores a higher term?',
      'Why must a leader revert to follower when it sees a newer term?',
    ],
    answer:
      'It would go on leading in a term that it has not won. R0 votes for R1 in term 2 but keeps sending ' +
      'heartbeats, so that term has two leaders.',
  },
  'bug-vote-kept': {
    questions: ['What if votedFor is not reset when a new term begins?'],
    moment: { on: 'raft/deposed' },
  },
  'bug-equal-timeouts': {
    questions: [
      'What if all servers have the same election timeout?',
      'Why are election timeouts randomized?',
    ],
    answer:
      'With equal timeouts, all servers become candidates at once and vote for themselves, so every ' +
      'election is a split vote. Randomized timeouts let one candidate ask before the others.',
    moment: { on: 'raft/campaign', nth: 2 },
  },
  'bug-sent-counted': {
    questions: [
      'What if the leader commits an entry as soon as it has sent it?',
      'Why does the leader need matchIndex as well as nextIndex?',
    ],
    answer:
      'A message may be lost, so only matchIndex says what a follower really stores. Here R0 commits a ' +
      'payment that nobody receives. R1 leads the next term, and commits another payment in the same ' +
      'slot.',
  },
  'bug-change-too-early': {
    questions: [
      'What if a new leader changes the membership straight away?',
      'Why must a leader commit an entry of its own term before a configuration change?',
    ],
    answer:
      'An earlier leader’s change may still be under way. R0 has added R4, and R1 removes R0 without ' +
      'knowing that. The majorities of these two configurations do not overlap, so both commit. ' +
      'Committing an entry of its own term first would rule out the earlier change.',
  },
  'bug-tail-dropped': {
    questions: [
      'What if a new leader discards the entries that it does not know to be committed?',
      'Why does a leader never overwrite or delete entries in its own log?',
    ],
    answer:
      'Those entries may be committed without its knowledge. R0 commits a payment, answers the client, ' +
      'and crashes before the others hear of the commit. With this bug, the new leader R1 deletes that ' +
      'payment.',
  },
  'bug-new-members-only': {
    questions: [
      'What if the cluster switches directly from the old configuration to the new one?',
      'Why does adding several servers at once need joint consensus?',
    ],
  },
  'bug-read-unconfirmed': {
    questions: [
      'What if a leader answers reads without checking that it still leads?',
      'Why must a leader exchange heartbeats with a majority before it answers a read?',
    ],
  },
  'late-confirmations': {
    questions: [
      'What if a late confirmation of an earlier read counts for a new one?',
      'Why must the answers to ReadIndex name the round that they confirm?',
    ],
  },
  'log-forgotten': {
    questions: [
      'What if a server loses its log when it restarts?',
      'Why must log entries be persisted before a server acknowledges them?',
    ],
  },
  'votes-twice': {
    questions: [
      'What if a server could vote for several candidates in one term?',
      'Why is there at most one leader per term?',
    ],
    answer:
      'Each server has one vote per term, and any two majorities share a server, so only one candidate ' +
      'can win. Without that rule, R0 and R1 both win the same term, and commit different payments in ' +
      'slot 1.',
  },
  'previous-term-unchecked': {
    questions: [
      'What if the consistency check ignores the term of the previous entry?',
      'Why does AppendEntries carry prevLogTerm as well as prevLogIndex?',
    ],
    answer:
      'Two logs can hold different entries at the same index, and only their terms tell them apart. ' +
      'Without that check, R0 keeps an old leader’s entry, and executes it in place of the committed ' +
      'one.',
  },
  'old-terms-accepted': {
    questions: [
      'What if a server accepts requests from an earlier term?',
      'Why are the messages of a stale leader rejected?',
    ],
  },
};
