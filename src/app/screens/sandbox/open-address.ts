/** Opens the session that an address names. A bad link never replaces the open session. */

import type { CatalogueEntry, SessionSource } from '../../../session/run/sources.ts';
import { openBesideParam } from '../../routes/beside-link.ts';
import { ignoredSentence } from '../../routes/mistake.ts';
import { describeUnknown, settingNames } from '../../routes/route.ts';
import { SANDBOX } from '../../routes/screens.ts';
import { type Address, linkedScenario, readHash } from '../../routes/session-link.ts';
import { markUnknown } from '../../routes/unknown-address.ts';
import { applyPlace } from '../../routes/view-state.ts';
import type { PageServices } from '../../store/hooks/use-store.ts';
import { OPENING } from '../../store/state/opening.ts';
import { selectCursor, type UiStore } from '../../store/state/state.ts';

type Opener = Pick<PageServices, 'store' | 'engine'>;

/**
 * Opens what a hash names. A damaged link is reported, and a valid session stays open or is opened.
 * @param playsOn plays on to the link's moment, if its run continues the one on the screen
 * @returns why the run was not opened; null if it was, even without a part of its place
 */
export async function openAddress(
  { store, engine }: Opener,
  hash: string,
  playsOn = false,
): Promise<string | null> {
  const unknown = hash.startsWith(`${SANDBOX}?`) ? describeUnknown(settingNames(hash), []) : null;
  if (unknown !== null) return refuse(store, ignoredSentence(unknown));
  const named = await linkedScenario(hash);
  const catalogue = named === null ? [] : await engine.catalogue(named.id, named.protocol);
  const asked = await readHash(hash, catalogue);
  if (asked === null) return openAsked({ store, engine }, { source: OPENING });
  if ('problem' in asked) return /^#\d+\./.test(hash) ? refuse(store, asked.problem) : reportUnknown(hash);
  const first = findFirstScenario(asked, catalogue);
  if (first !== null) {
    // The protocol's listing stands beside it, unless the link names another view.
    store.getState().actions.setPanel('algorithm', !asked.place?.tab && !asked.place?.drawer);
    return openAsked({ store, engine }, { ...asked, source: { kind: 'catalogue', id: first.id } });
  }
  if (isKnown(asked, catalogue)) return openAsked({ store, engine }, asked, playsOn);
  const stored = await findStoredRun(engine, asked);
  return stored ? openAsked({ store, engine }, { ...asked, source: stored }) : reportUnknown(hash);
}

/** The stored run of a changed rule has the address `#/PROTOCOL/BUG`. */
async function findStoredRun(
  engine: Opener['engine'],
  { source, protocol }: Address,
): Promise<SessionSource | undefined> {
  if (source.kind !== 'catalogue' || protocol === null) return undefined;
  const runs = await engine.listRuns(protocol);
  return runs.find(({ id }) => id === source.id)?.source;
}

/** The first scenario of a protocol that the link names alone, as in `#/ID?at=3`; null for any other link. */
function findFirstScenario(
  { source, protocol }: Address,
  catalogue: readonly CatalogueEntry[],
): CatalogueEntry | null {
  if (source.kind !== 'catalogue' || protocol !== null) return null;
  return catalogue.find((entry) => entry.protocol === source.id) ?? null;
}

async function openAsked(
  { store, engine }: Opener,
  asked: Pick<Address, 'source'> & Partial<Address>,
  playsOn = false,
): Promise<string | null> {
  const { actions } = store.getState();
  const { source, place } = asked;
  const { at = null, seat = null, follow = null } = place ?? {};
  // The way there would show more than one replica knows.
  const goal = playsOn && seat === null ? at : null;
  if (!(await (goal === null ? actions.open(source, at ?? undefined) : actions.openFromHere(source, goal)))) {
    const why = store.getState().notices.scenario?.text ?? '';
    actions.notify('scenario', null);
    return refuse(store, `The link could not be opened. ${why}`);
  }
  if (follow !== null) await actions.follow(follow);
  if (place !== undefined && goal !== null && goal > selectCursor(store.getState())) {
    applyPlace(store, { ...place, why: null });
    // The visitor may stop the run on its way.
    if (!(await actions.move({ kind: 'event', target: goal }))) return null;
  }
  if (seat !== null && seat < (store.getState().info?.replicas ?? 0)) await actions.setLocalView(seat);
  if (place?.rests) await confirmRest({ store, engine });
  const absent = place === undefined ? null : applyPlace(store, place);
  // A comparison closes the other views, but a link may ask for both.
  const { side, swapped, cover } = store.getState();
  const beside = place?.beside ? await openBesideParam({ store, engine }, place.beside) : null;
  store.setState({ side, swapped, cover });
  const remarks = [asked.remark ?? null, absent, beside].filter((remark) => remark !== null);
  if (remarks.length > 0) await refuse(store, remarks.join(' '));
  else actions.notify('address', null);
  return null;
}

/** The caption says that the run rests only if Deliver really finds nothing to do. */
export async function confirmRest({ store, engine }: Opener): Promise<void> {
  const cursor = selectCursor(store.getState());
  const { frame, info, stopped } = await engine.move(cursor, { kind: 'round', skipsRoutine: true });
  if (frame.cursor === cursor) store.setState({ frame, landed: frame, info, stopped });
}

/** Reports a problem. The open session stays; if there is none, the first scenario opens. */
async function refuse(store: UiStore, text: string): Promise<string> {
  const { actions } = store.getState();
  if (store.getState().info === null) await actions.open(OPENING);
  const { info } = store.getState();
  const open = info === null ? '' : ` Open now: ${info.scenario.title}.`;
  actions.notify('address', { tone: 'problem', text: `${text}${open}` });
  return text;
}

function reportUnknown(hash: string): string {
  markUnknown(hash);
  return `There is nothing at ${hash}.`;
}

function isKnown({ source, protocol }: Address, catalogue: readonly CatalogueEntry[]): boolean {
  if (source.kind !== 'catalogue') return true;
  return catalogue.some((entry) => entry.id === source.id && (protocol ?? entry.protocol) === entry.protocol);
}
