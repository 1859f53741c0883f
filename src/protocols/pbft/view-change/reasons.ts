/** The tests of a view change as the stage draws them. Each gets what its rule has read. */
import {
  type Change,
  type Comparison,
  primaryOf,
  type Reason,
  type ReasonPart,
  type ReplicaId,
  type ReportedValue,
  type Reports,
  type Slot,
  type View,
  type WaitingRequest,
} from '../../kit/index.ts';
import type { NewView, PreparedCertificate, ViewChange } from '../messages.ts';
import { isAssigned } from '../ordering/predicates.ts';
import { distinctSigners, preparedBy } from '../ordering/reasons.ts';
import type { Turn } from '../turn.ts';
import { certificateAt, digestAt, findCarried, findGap, findWrongSlot, isOutdated } from './carried.ts';
import type { NewProposals } from './new-proposals.ts';

/** @param open what the replica has prepared and not executed, which its VIEW-CHANGE will report */
export function explainRequestTimeout(
  { state, ctx }: Turn,
  { digest }: WaitingRequest,
  open: PreparedCertificate | undefined,
): Reason {
  const { view, mode } = state;
  const label = isAssigned(state, digest)
    ? `${digest} is still not executed`
    : `No proposal from R${primaryOf(view, ctx.replicas)}`;
  return {
    parts: [{ form: 'timeout', label, waited: mode.variables.timeout }, viewChange(view, view + 1)],
    outcome: `asks for a new leader${open ? ` and reports ${open.proposal.digest}` : ''}`,
  };
}

export function explainNewViewTimeout({ state: { view, mode }, ctx }: Turn): Reason {
  const label = `No valid NEW-VIEW from R${primaryOf(view, ctx.replicas)}`;
  return {
    parts: [{ form: 'timeout', label, waited: mode.variables.timeout }, viewChange(view, view + 1)],
    outcome: 'asks for the next leader',
  };
}

export function explainJoin(voters: readonly ReplicaId[], needed: number, view: View, target: View): Reason {
  return {
    parts: [{ form: 'count', label: 'Asking for a later view', voters, needed }, viewChange(view, target)],
    outcome: 'joins the view change',
  };
}

export function explainSentNewView({ changes }: NewView, demanded: NewProposals): Reason {
  const parts = carriedParts(changes, demanded);
  const carried = findCarried(changes, demanded);
  if (carried === undefined) return { parts, outcome: 'leads, with nothing to carry over' };
  if (isOutdated(changes, carried))
    return { parts, outcome: `proposes ${carried.digest}, although it is outdated` };
  return { parts, outcome: `must propose ${carried.digest} again` };
}

export function explainAcceptedNewView(message: NewView, demanded: NewProposals): Reason {
  const { view, changes } = message;
  const wrong = findWrongSlot(message, demanded);
  if (wrong !== undefined)
    return {
      parts: wrongParts(message, demanded, wrong),
      outcome: `enters view ${view}, although they differ`,
    };
  const carried = findCarried(changes, demanded);
  return {
    parts: carriedParts(changes, demanded),
    outcome: `enters view ${view}${carried ? ` and accepts ${carried.digest}` : ''}`,
  };
}

/** If all values are right, a proposal has the wrong view, place or signature. */
export function explainRefusedNewView(message: NewView, demanded: NewProposals): Reason {
  const wrong = findWrongSlot(message, demanded);
  if (wrong === undefined)
    return {
      parts: carriedParts(message.changes, demanded),
      outcome: 'finds an invalid proposal and refuses',
    };
  return { parts: wrongParts(message, demanded, wrong), outcome: 'refuses the NEW-VIEW' };
}

export function explainTooFewReports({ changes }: NewView, needed: number): Reason {
  return {
    parts: [{ form: 'count', label: 'Reports in the NEW-VIEW', voters: distinctSigners(changes), needed }],
    outcome: 'refuses the NEW-VIEW',
  };
}

function viewChange(before: View, after: View): Change {
  return { form: 'change', before: { text: `view ${before}` }, after: { text: `view ${after}` } };
}

/** The reports for the carried slot, and the first gap if there is one. */
function carriedParts(changes: readonly ViewChange[], demanded: NewProposals): readonly ReasonPart[] {
  const slot = findCarried(changes, demanded)?.slot ?? demanded.minSlot + 1;
  const reports = reportsFor(changes, demanded, slot);
  const gap = findGap(demanded);
  if (gap === undefined) return [reports];
  const label = `Slot ${gap}`;
  const before = { label, value: null, note: 'not reported' };
  return [reports, { form: 'change', before, after: { label, text: 'no-op' } }];
}

function wrongParts(message: NewView, demanded: NewProposals, slot: Slot): readonly ReasonPart[] {
  const reports = reportsFor(message.changes, demanded, slot);
  const comparison: Comparison = {
    form: 'comparison',
    left: { label: `R${message.replica} proposes`, value: digestAt(message.proposals, slot) },
    relation: '≠',
    right: { label: 'The reports call for', value: digestAt(demanded.entries, slot) },
  };
  return [reports, comparison];
}

function reportsFor(changes: readonly ViewChange[], { entries }: NewProposals, slot: Slot): Reports {
  const reports = changes.map((change): ReportedValue => {
    const from = change.replica;
    const certificate = certificateAt(change, slot);
    if (certificate === undefined) return { from, value: null, note: 'nothing prepared' };
    const { view, digest } = certificate.proposal;
    return { from, value: digest, note: `prepared in view ${view}`, signers: preparedBy(certificate) };
  });
  const reported = entries.filter(({ from }) => from !== null);
  return { form: 'reports', label: `Reports for slot ${slot}`, reports, chosen: digestAt(reported, slot) };
}
