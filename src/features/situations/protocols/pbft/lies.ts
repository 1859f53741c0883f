/** Writes the messages that liars send in a planned run. The engine signs only what they can sign or saw. */
import type { MessageContent } from '../../../../core/kernel/grammar.ts';
import type { ScenarioCommandBody } from '../../../../core/scenario/types.ts';
import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import { mayPrepare } from '../../../../protocols/pbft/ordering/predicates.ts';
import { countMissing } from './completions.ts';
import type { PlannedProposal, PlannedView } from './plan.ts';
import { laterRequest, type Playback, requestName } from './requests.ts';
import { hasLyingLeader, leaderOf, NULL, whoReached } from './table.ts';

export function say(
  replica: ReplicaId,
  to: readonly ReplicaId[],
  content: MessageContent,
): readonly ScenarioCommandBody[] {
  return to.length === 0 ? [] : [{ do: 'say', replica, to, content }];
}

export function sayPrePrepare(
  run: Playback,
  view: View,
  slot: number,
  value: string,
  to: readonly ReplicaId[],
): readonly ScenarioCommandBody[] {
  const digest = requestName(run, value);
  return say(leaderOf(run.table, view), to, { type: 'PRE-PREPARE', view, slot, digest, request: digest });
}

/** Liars vote for each value towards the replicas that need their votes, repeatedly if a bug allows it. */
export function sayVotes(
  run: Playback,
  view: View,
  { column, proposals }: PlannedView,
  type: 'PREPARE' | 'COMMIT',
): readonly ScenarioCommandBody[] {
  const { table } = run;
  const isCommit = type === 'COMMIT';
  const voters = table.liars.filter((replica) => isCommit || mayPrepare({ replica, view }, table));
  return proposals.flatMap(({ value }) => {
    const to = whoReached(column, isCommit ? 'committed' : 'prepared', value);
    const length = countMissing(table, view, column, value)[isCommit ? 'commits' : 'prepares'];
    const repeats = Array.from({ length }, () => voters.slice(0, 1)).flat();
    const vote = { type, view, slot: 1, digest: requestName(run, value) };
    return [...voters, ...repeats].flatMap((liar) => say(liar, to, vote));
  });
}

/** A liar reports only the certificate that the proposal needs from it. */
export function writeViewChange(
  run: Playback,
  view: View,
  replica: ReplicaId,
  proposal?: PlannedProposal,
): MessageContent {
  const prepared =
    proposal?.report?.by === replica ? [writeCertificate(run, proposal.report.view, proposal)] : [];
  return { type: 'VIEW-CHANGE', view, replica, stableSlot: 0, checkpoints: [], prepared };
}

function writeCertificate(run: Playback, view: View, { kind, value }: PlannedProposal): object {
  const { table, plan } = run;
  const isGap = kind === 'gap';
  const acceptors = isGap ? table.honest : whoReached(plan[view]?.column ?? [], 'pre-prepared', value);
  const slot = isGap ? run.laterSlots.get(view) : 1;
  const statement = { view, slot, digest: requestName(run, isGap ? laterRequest(view) : value) };
  return {
    proposal: { type: 'PRE-PREPARE', ...statement, replica: leaderOf(table, view) },
    prepares: [...acceptors, ...table.liars]
      .filter((replica) => mayPrepare({ replica, view }, table))
      .map((replica) => ({ type: 'PREPARE', ...statement, replica })),
  };
}

/** A lying leader sends each group of replicas the NEW-VIEW and the proposal for that group's value. */
export function sayProposals(
  run: Playback,
  view: View,
  { column, proposals }: PlannedView,
): readonly ScenarioCommandBody[] {
  const { table } = run;
  if (!hasLyingLeader(table, view)) return [];
  const idle = table.honest.filter((id) => column[id] === 'nothing');
  return proposals.flatMap((proposal, index) => {
    const to = whoReached(column, 'pre-prepared', proposal.value);
    const isFree = proposal.kind === 'free';
    const joining = isFree && index === 0 ? [...to, ...idle] : to;
    return [
      ...(view > 0 ? say(leaderOf(table, view), joining, writeNewView(run, view, proposal)) : []),
      ...(isFree ? sayPrePrepare(run, view, 1, proposal.value, to) : []),
    ];
  });
}

function writeNewView(run: Playback, view: View, proposal: PlannedProposal): MessageContent {
  const changes = proposal.quorum.map((id) =>
    run.table.liars.includes(id)
      ? writeViewChange(run, view, id, proposal)
      : withoutSignatures(run.driver.state(id).changes[id] ?? null),
  );
  const proposals = listProposed(run, proposal).map((value, index) => ({
    type: 'PRE-PREPARE',
    view,
    slot: index + 1,
    digest: requestName(run, value),
  }));
  return { type: 'NEW-VIEW', view, changes, proposals };
}

/** The values of a NEW-VIEW, by slot. */
function listProposed(run: Playback, { kind, value, report }: PlannedProposal): readonly string[] {
  if (kind !== 'gap' || report === undefined) return kind === 'free' ? [] : [value];
  const length = (run.laterSlots.get(report.view) ?? 1) - 1;
  return [...Array.from({ length }, () => NULL), laterRequest(report.view)];
}

/** The engine finds the signatures again, and they would make the run's link much longer. */
function withoutSignatures(message: object | null): unknown {
  return JSON.parse(JSON.stringify(message, (key, value) => (key === 'signature' ? undefined : value)));
}
