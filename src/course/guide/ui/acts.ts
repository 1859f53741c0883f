/**
 * Carries out what the guide's button does: ordinary moves and interventions, which appear in the session.
 */
import { collusion } from '../../../app/controls/faults/collusion.ts';
import type { UiStore } from '../../../app/store/state/state.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { GuideAct } from '../model/moment.ts';

export async function perform(store: UiStore, act: GuideAct, left?: AbortSignal): Promise<unknown> {
  const { move, intervene, interveneAll } = store.getState().actions;
  const goesOn = (hasArrived: boolean) => hasArrived && left?.aborted !== true;
  switch (act.kind) {
    case 'round':
      return move({ kind: 'round' });
    case 'until-answer':
      // Delivers everything else that arrives at the same time.
      return (
        goesOn(await move({ kind: 'answer' })) &&
        move({ kind: 'time', target: store.getState().frame?.at ?? 0 })
      );
    case 'recover':
      return intervene({ do: 'recover', replica: act.replica });
    case 'crash-and-send':
      return interveneAll([{ do: 'crash', replica: act.replica }, sendAgain(store)]);
    case 'lie':
      return (
        goesOn(await move({ kind: 'event', target: afterFirstPayment(store) })) &&
        interveneAll([...lies(store, act.liars), sendAgain(store, { amount: SECOND_AMOUNT })])
      );
  }
}

/** Differs from the first payment's amount, so that the two can be told apart. */
const SECOND_AMOUNT = '10';

function sendAgain(store: UiStore, changes = {}): Intervention {
  return {
    do: 'submit',
    row: { ...store.getState().frame?.clients[0]?.request?.operation?.row, ...changes },
  };
}

/** Both stories about liars start here, so that they differ only in the lie. */
function afterFirstPayment(store: UiStore): number {
  return (store.getState().info?.interventions[0]?.cursor ?? 1) - 1;
}

/** One liar is the leader and tells one replica another value. More liars follow a common plan. */
function lies(store: UiStore, liars: number): readonly Intervention[] {
  const { frame } = store.getState();
  if (frame === null) return [];
  const [leader = 0] = leadersIn(frame);
  const others = frame.replicas.map(({ id }) => id).filter((id) => id !== leader);
  if (liars > 1) return collusion([leader, ...others.slice(0, liars - 1)], frame);
  return [{ do: 'behave', replica: leader, as: 'equivocate', a: others.slice(1), b: others.slice(0, 1) }];
}

/** The leaders that the first replica with an opinion names. */
export function leadersIn({ replicas }: Frame): readonly ReplicaId[] {
  return replicas.find(({ glyph }) => glyph !== null && glyph.leaders.length > 0)?.glyph?.leaders ?? [];
}
