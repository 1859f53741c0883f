/**
 * Sends each timeline mark and each act to the page only once. Every answer to a move describes the whole
 * run, but its lists can grow to tens of thousands, so an answer contains only their new items. The page
 * joins them. When there are none, it keeps the same list object, so that nothing is drawn again.
 */
import { countCommonStart } from '../core/kernel/crypto/canonical.ts';

type List = readonly unknown[];

/** Replaces a list: how many items of the last answer stay, and which follow them. */
interface Tail {
  readonly kept: number;
  readonly added: List;
}

/** The names of the lists that grow with a run, and of the parts of its description that hold them. */
const LISTS = ['marks', 'interventions', 'commands', 'acts'];
const HOLDERS = ['info', 'session', 'branches', 'savedBranches', 'run'];

/** The engine's side: replaces the lists of an answer before it is sent. */
export function shortensLists(): (answer: unknown) => unknown {
  const sent = new Map<string, List>();
  return replacesLists((list: List, path): Tail => {
    const kept = countCommonStart(sent.get(path) ?? [], list);
    // The run goes on adding to its list of marks.
    sent.set(path, list.slice());
    return { kept, added: list.slice(kept) };
  });
}

/** The page's side: restores the complete lists. */
export function joinsLists(): (answer: unknown) => unknown {
  const known = new Map<string, List>();
  return replacesLists(({ kept, added }: Tail, path): List => {
    const before = known.get(path) ?? [];
    const list = kept === before.length && added.length === 0 ? before : before.slice(0, kept).concat(added);
    known.set(path, list);
    return list;
  });
}

function replacesLists<T>(replace: (list: T, path: string) => unknown): (answer: unknown) => unknown {
  const visit = (value: unknown, path: string): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item, index) => visit(item, `${path}/${index}`));
    const copy: Record<string, unknown> = { ...value };
    for (const name of HOLDERS) if (copy[name]) copy[name] = visit(copy[name], `${path}/${name}`);
    // These names stand only for lists, or for their tails on the page.
    for (const name of LISTS) if (copy[name]) copy[name] = replace(copy[name] as T, `${path}/${name}`);
    return copy;
  };
  return (answer) =>
    (answer as { info?: { marks?: unknown } } | null)?.info?.marks ? visit(answer, '') : answer;
}
