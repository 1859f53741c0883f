/** "The link R0 → R3 is mended at 60 ms": one of the links that a fault has cut works again. */
import type { Endpoint } from '../../../core/kernel/ids.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { endpointName, formatCount } from '../../../core/text/names.ts';
import { isBefore, type Place } from '../../branches/intervention.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import { findFaults, readScript } from '../../branches/without/script-faults.ts';
import type { PageRun } from '../../run/page-run.ts';
import {
  type Choice,
  type FaultContext,
  type FaultEnd,
  hasBegun,
  NOTHING_AFFECTED,
  nameMoment,
  type Option,
  type Replacement,
  type Sentence,
  toPlace,
} from './sentence.ts';

export type Link = readonly [from: Endpoint, to: Endpoint];
export type Mend = SingleCommand & { readonly do: 'mend' };

interface Mending {
  /** The links that the fault cuts. */
  readonly links: readonly Link[];
  /** The commands that mend some of them before the fault ends. */
  readonly mends: readonly Mend[];
  /** Where a further link is mended. */
  readonly place: Place;
  /** What must take the fault's place before a single link can be mended. Absent: the fault stays. */
  readonly rewrite?: () => readonly NewAction[];
}

/** Further mended links are only counted. */
const MAX_DESCRIBED = 3;

/** The playhead while the fault lasts, and otherwise the fault's start. */
export function placeMend(end: FaultEnd | null, context: FaultContext): Place {
  const lasts = hasBegun(context) && (end === null || isBefore(context.now, end.place));
  return lasts ? context.now : toPlace(context.fault.causes[0]);
}

export function describeMending(mending: Mending): Sentence['parts'] {
  const { mends } = mending;
  const described = mends
    .slice(0, MAX_DESCRIBED)
    .map((mend) => `. The link ${nameLink([mend.from, mend.to])} is mended ${nameMoment(mend)}`);
  const more = mends.length - described.length;
  const rest = more === 0 ? [] : [`, with ${formatCount(more, 'more link')} to follow`];
  return [...described, ...rest, '. ', mendChoice(mending)];
}

/** A second click on a link takes its mending back. */
function mendChoice({ links, mends, place, rewrite }: Mending): Choice {
  const listOptions = (): readonly Option[] => {
    const rewritten = rewrite?.();
    const mendLink = ([from, to]: Link): Omit<Replacement, 'affected'> => {
      const action = { place, plan: () => [{ do: 'mend', from, to }] };
      return rewritten ? { actions: [...rewritten, action] } : { actions: [action], replaces: [] };
    };
    return links.map((link) => {
      const mend = mends.find(({ from, to }) => from === link[0] && to === link[1]);
      const change = mend ? { actions: [], replaces: [mend] } : mendLink(link);
      const affected = { ...NOTHING_AFFECTED, links: [link] };
      return { label: nameLink(link), isSelected: mend !== undefined, isToggle: true, affected, ...change };
    });
  };
  return { name: 'Links to mend', text: 'Mend a link', listOptions };
}

function nameLink([from, to]: Link): string {
  return `${endpointName(from)} → ${endpointName(to)}`;
}

/** The links that the scenario's network has cut, as opposed to its commands. */
export function readInitialCuts(run: PageRun, sentence: string, now: Place): Sentence {
  const links = listInitialCuts(run);
  const mends = listInitialMends(run, readScript(run.session));
  return {
    tool: 'partition',
    affected: { ...NOTHING_AFFECTED, links },
    parts: [sentence, ...describeMending({ links, mends, place: now })],
  };
}

function listInitialCuts({ assembly }: PageRun): readonly Link[] {
  return assembly.plan.network.links.filter(({ cut }) => cut).map(({ from, to }) => [from, to]);
}

/** The commands that mend such a link, and belong to no other fault. */
export function listInitialMends(run: PageRun, script: readonly SingleCommand[]): readonly Mend[] {
  const links = new Set(listInitialCuts(run).map(String));
  const mends = script.filter(
    (command): command is Mend => command.do === 'mend' && links.has(String([command.from, command.to])),
  );
  if (mends.length === 0) return [];
  const owned = new Set(findFaults(script).flatMap(({ dependents }) => dependents));
  return mends.filter((mend) => !owned.has(mend));
}
