/** Finds the reason that a replica gave for a fact. */
import type { Fact } from '../../frames/narration.ts';
import type { ShownReason } from '../../frames/reason.ts';
import type { Telling } from '../sentences/facts.ts';
import { nameValues } from './name-values.ts';
import { recordedReasons } from './recorded.ts';

/** Undefined if the step recorded none. A fact that comes from no single rule gets the step's last reason. */
export function factReason(fact: Fact, telling: Telling): ShownReason | undefined {
  const event = telling.run.recording.glance(fact.event);
  if (event?.kind !== 'replica' || !fact.who.includes(event.replica)) return undefined;
  const reasons = recordedReasons(telling.run, event);
  const reason = fact.effect === undefined ? reasons.findLast(Boolean) : reasons[fact.effect];
  if (reason === undefined) return undefined;
  const { replica, index } = event;
  const shown = {
    replica,
    alike: fact.who.map(Number).filter((id) => id !== replica),
    event: index,
    isEarlier: index < telling.start,
    parts: reason.parts,
    outcome: `R${replica} ${reason.outcome}`,
  };
  return nameValues(shown, telling);
}
