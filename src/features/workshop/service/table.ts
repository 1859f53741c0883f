/** The table of a student's run, with a few sentences on how the run ends. */

import { describeList, readMessage } from '../../../assembly/custom/small-messages.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { nameOfValue } from '../../../core/kernel/verdicts/values.ts';
import { endpointNames } from '../../../core/text/names.ts';
import type { Blame } from '../../../explore/explain/blame/blame.ts';
import type { TableRun } from '../../../explore/explain/table/acts.ts';
import { buildTable } from '../../../explore/explain/table/build.ts';
import { valueNames } from '../../../protocols/kit/small/messages.ts';
import { judgementLimits } from '../model/judgement.ts';
import type { StageVerdict } from '../model/stage.ts';
import { listDecisions, listHeld, listHonestSteps, listLatest, listWaiting } from './facts.ts';
import type { StageRun } from './run.ts';

export function tabulateRun(run: StageRun, verdict: StageVerdict | null, blame: Blame | null) {
  const { table } = buildTable(toTableRun(run), {
    headline: null,
    isStall: verdict === 'termination',
    slot: null,
    replicas: [],
    fatal: blame?.isCause ? { event: blame.event } : null,
    pinned: blame ? [blame.event] : [],
    remarks: [],
    circumstances: [],
  });
  const outcome = [...tellDecisions(run, verdict), ...tellEnding(run, verdict)].join(' ');
  const notes = [outcome, ...table.notes].filter(Boolean);
  return {
    columns: [...table.columns],
    replicas: [...table.replicas],
    entries: table.entries.slice(0, judgementLimits.drawn),
    notes: notes.map((note) => note.slice(0, judgementLimits.text)),
  };
}

function toTableRun({ events, manifest, plan, views }: StageRun): TableRun {
  const stepsOf = groupBy(events, (event) => (event.kind === 'replica' ? event.replica : null));
  return {
    events,
    manifest,
    plan,
    nameValue: (digest) => nameOfValue(valueNames, digest),
    viewAt(replica, event) {
      const before = stepsOf.get(replica)?.findLast(({ index }) => index < event);
      return views[before?.index ?? -1] ?? 0;
    },
  };
}

/** The votes behind the first decision for each value, in a run that decides wrongly. */
function tellDecisions(run: StageRun, verdict: StageVerdict | null): readonly string[] {
  if (verdict === null || verdict === 'termination') return [];
  const verb = run.solves === 'broadcast' ? 'delivers' : 'decides';
  return [...groupBy(listDecisions(run), ({ value }) => value).values()].flatMap(([decision]) => {
    const { replica, value, counted, event } = decision;
    // A replica that decides on one vote may have counted those of other views too.
    const alike = listHeld(run, replica, event.index).filter(
      (held) => held.type === counted[0]?.type && held.value === value,
    );
    const votes = counted.length === 1 && alike.length > 1 ? alike : counted.map(readMessage);
    return votes.length > 0 ? `R${replica} has ${describeList(votes)}, so it ${verb} ${value}.` : [];
  });
}

function tellEnding(run: StageRun, verdict: StageVerdict | null): readonly string[] {
  const failed = run.thrown && listHonestSteps(run).at(-1);
  if (failed) return [`The code of R${failed.replica} throws an error, so the run ends here.`];
  const owner = run.solves === 'broadcast' ? 'the honest sender R0' : 'every replica';
  if (verdict === 'validity') return [`But ${owner} had the input ${valueNames[run.inputs[0] ?? 0]}.`];
  const waiting = listWaiting(run);
  const [first] = waiting;
  if (verdict === 'agreement' || first === undefined) return [];
  const verb = run.solves === 'broadcast' ? 'delivered' : 'decided';
  const undecided = `${endpointNames(waiting)} ${waiting.length === 1 ? 'has' : 'have'} not ${verb} a value`;
  if (verdict === null) return [`${undecided}, which this stage allows here.`];
  if (!run.events.at(-1)?.still)
    return [`Much later, ${undecided}, although the network now delivers every message.`];
  const latest = listLatest(run, first).map(readMessage);
  return [
    `At the end, R${first} has ${latest.length > 0 ? describeList(latest) : 'received no message'}.`,
    `${undecided}. No message is on its way, and no timer is running.`,
  ];
}
