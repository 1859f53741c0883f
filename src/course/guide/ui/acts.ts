/** Carries out what the guide's buttons do: ordinary moves and interventions, which appear in the session. */

import { replicaFaults } from '../../../app/controls/faults/fault-list.ts';
import type { UiState, UiStore } from '../../../app/store/state/state.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { GuideAct } from '../model/moment.ts';

export async function perform(store: UiStore, act: GuideAct): Promise<void> {
  const { move, intervene, interveneAll } = store.getState().actions;
  switch (act.kind) {
    case 'round':
      await move({ kind: 'round' });
      return;
    case 'until-answer':
      // Delivers everything else that arrives at the same time.
      if (await move({ kind: 'answer' }))
        await move({ kind: 'time', target: store.getState().frame?.at ?? 0 });
      return;
    case 'recover':
      await intervene({ do: 'recover', replica: act.replica });
      return;
    case 'leave':
      return;
    case 'send':
      await interveneAll(sendAgain(store), 'transfer');
      return;
    case 'crash-and-send':
      await interveneAll([{ do: 'crash', replica: act.replica }, ...sendAgain(store)]);
      return;
    case 'lie':
      await lie(store, act.liars);
  }
}

/** The first client's last request again; empty if it has sent none. */
function sendAgain(store: UiStore): readonly Intervention[] {
  const { actions, frame } = store.getState();
  const row = frame?.clients[0]?.request?.operation?.row;
  if (row !== undefined) return [{ do: 'submit', row }];
  actions.notify('faults', { tone: 'info', text: 'Send the next request with Transfer, above.' });
  return [];
}

/** Differs from the first payment's amount, so that the two can be told apart. */
const SECOND_AMOUNT = '10';

/** Both stories about liars start right after the first payment, so that they differ only in the lie. */
async function lie(store: UiStore, liars: number): Promise<void> {
  const { actions, info } = store.getState();
  const paid = info?.marks.find(({ kind }) => kind === 'accepted')?.cursor ?? 0;
  const act = info?.interventions.find(({ cursor }) => cursor > paid);
  const moment = act === undefined ? paid : act.cursor - 1;
  if (!(await actions.move({ kind: 'event', target: moment }))) return;
  const state = store.getState();
  const row = state.frame?.clients[0]?.request?.operation?.row;
  const lies = liesFor(state, liars);
  if (row === undefined || lies.length === 0) return;
  await actions.interveneAll([...lies, { do: 'submit', row: { ...row, amount: SECOND_AMOUNT } }]);
}

/** One liar is the primary and tells one replica another value. More liars use the fault menu's plan. */
function liesFor({ frame, info }: Pick<UiState, 'frame' | 'info'>, liars: number): readonly Intervention[] {
  if (frame === null || info === null) return [];
  const [leader = 0] = leadersIn(frame);
  const [other = 0, ...rest] = frame.replicas.map(({ id }) => id).filter((id) => id !== leader);
  if (liars === 1) return [{ do: 'behave', replica: leader, as: 'equivocate', a: rest, b: [other] }];
  const items = replicaFaults(frame, info, other).flatMap((group) => group.items);
  return items.find(({ id }) => id === 'conspiracy')?.runs ?? [];
}

/** The leaders that the first replica with an opinion names. */
export function leadersIn({ replicas }: Frame): readonly ReplicaId[] {
  return replicas.find(({ glyph }) => glyph !== null && glyph.leaders.length > 0)?.glyph?.leaders ?? [];
}
