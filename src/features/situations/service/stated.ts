/**
 * Compares the end of a run with the table as the user typed it. A script checks only what its solver
 * understood, so it cannot notice a fact that the solver has dropped.
 */
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import { nameOfRow, numberColumns } from '../model/cells.ts';
import { LEADS, listLeaders } from '../model/leaders.ts';
import { isCommitOf, type StatedOutcome } from '../model/outcomes.ts';
import { NOTHING, type Situation, type SituationForm } from '../model/situation.ts';
import type { ObservedRow, RunScript, RunView } from '../model/solver.ts';

const OPEN = /^(?:\?*|unknown)$/i;
const NONE = /^(?:[-–—−_/⊥∅]*|[-−]1|none|nothing|never|no|null|nil|empty|n\/a|0+(?:\.0)?)$/i;

/** Names the first stated fact that does not hold, as in "whether A3 is down". */
export function findBrokenFact(
  situation: Situation,
  form: SituationForm,
  script: RunScript<unknown>,
  run: RunView<unknown>,
): string | null {
  const commands = run.events.flatMap((event) => (event.kind === 'command' ? event.command : []));
  for (const [row, cells] of situation.rows.entries()) {
    const name = nameOfRow(situation, row);
    const replica = script.names?.replicas?.indexOf(name) ?? row;
    const given = commands.flatMap((one) => ('replica' in one && one.replica === replica ? one.do : []));
    const isDown = given.lastIndexOf('crash') > given.lastIndexOf('recover');
    if (isDown !== (situation.down ?? []).includes(row)) return `whether ${name} is down`;
    const lies = form.hasLiars === true && cells[0]?.trim().toLowerCase() === 'lies';
    if (lies !== given.includes('behave')) return `whether ${name} lies`;
    const found = script.observe(run, replica);
    const title =
      (lies ? undefined : findBrokenCell(cells, found, numberColumns(form, situation))) ??
      findBrokenDetail(situation, row, found, form);
    if (title !== undefined) return `${name}, at “${title}”`;
  }
  return null;
}

/** @param values the names of the run's values, by client */
export function findBrokenOutcome(
  outcomes: readonly StatedOutcome[],
  events: readonly TraceEvent[],
  values: readonly string[] = [],
): StatedOutcome | undefined {
  const liars = events.flatMap((event) =>
    event.kind === 'command' && event.command.do === 'behave' ? event.command.replica : [],
  );
  const commits = events
    .flatMap((event) => (event.kind === 'replica' && !liars.includes(event.replica) ? event.effects : []))
    .filter((effect) => effect.kind === 'commit')
    .map(({ slot, commands: [request] }) => ({
      column: slot - 1,
      value: values.find((_, client) => slot === 1 && request?.client === `c${client}`),
    }));
  return outcomes.find((outcome) => commits.some((one) => isCommitOf(outcome, one)) === outcome.isDenied);
}

/** Returns the title of its column. A list must end where the user's does, unless that end is unknown. */
function findBrokenCell(
  stated: readonly string[],
  { cells, implied = [] }: ObservedRow,
  form: SituationForm,
): string | undefined {
  const last = stated.findLastIndex((cell) => cell.trim() !== '');
  const isClosed = form.isList && !stated.some((cell) => cell.includes('?'));
  const broken = form.columns.find((_, at) => {
    const wanted = isClosed && at > last ? NOTHING : stated[at];
    return ![cells[at], ...(implied[at] ?? [])].some((cell) => fits(wanted, cell));
  });
  return broken?.title;
}

function findBrokenDetail(
  situation: Situation,
  row: number,
  { details = {}, leadsEvery }: ObservedRow,
  form: SituationForm,
): string | undefined {
  const led = details[LEADS]?.split(' ').filter(Boolean) ?? [];
  const hasLed = (turn: string): boolean =>
    led.some((own) => (leadsEvery ? (Number(turn) - Number(own)) % leadsEvery === 0 : fits(turn, own)));
  const leads = listLeaders(situation).every((leader) => leader.row !== row || hasLed(leader.turn));
  return form.details?.find(({ id }) =>
    id === LEADS ? !leads : !fits(situation.details?.[id]?.[row], details[id]),
  )?.title;
}

export function isNone(cell: string): boolean {
  return NONE.test(cell);
}

function fits(typed = '', found = ''): boolean {
  const stated = typed.trim();
  if (OPEN.test(stated)) return true;
  if (['', NOTHING, 'nothing'].includes(found)) return isNone(stated);
  return Number(stated) === Number(found) || normalise(stated) === normalise(found);
}

/** A choice may be typed in any case, and the empty request has several names. */
function normalise(cell: string): string {
  return cell
    .replace(/^\S+\s+|^un\w+$/i, (choice) => `${choice.trim().toLowerCase()} `)
    .replace(/ (?:null|no-?op|⊥)$/i, ' null');
}
