/** The city of everybody, and several cuts at once. */
import { Scissors } from 'lucide-react';
import { Choice } from '../../../app/lab/choice.tsx';
import { Button } from '../../../app/widgets/button.tsx';
import {
  availableCities,
  cityOf,
  endpointsOf,
  hasCut,
  mapReplicas,
  moveToCity,
  offeredCuts,
  type Placement,
  toggleCut,
} from '../model/placement.ts';
import { mapWords } from '../text/map.ts';
import { showPlacement } from './route.ts';

interface Props {
  readonly placement: Placement;
}

/** Every cut that was made can be mended here. */
export function Cuts({ placement }: Props) {
  const cuts = new Map(
    [...offeredCuts(placement), ...placement.cuts].map((cut) => [mapWords.cuts([cut]), cut]),
  );
  return (
    <div className="lab-fields">
      {[...cuts].map(([name, cut]) => (
        <Button
          key={name}
          aria-label={`${mapWords.cutOff}: ${name}`}
          look={hasCut(placement, cut) ? 'primary' : ''}
          aria-pressed={hasCut(placement, cut)}
          onClick={() => showPlacement(toggleCut(placement, cut))}
        >
          <Scissors size={14} /> {name}
        </Button>
      ))}
    </div>
  );
}

export function Cities({ placement }: Props) {
  const { replicas, client } = placement;
  const names = availableCities(placement)
    .map(({ name }) => name)
    .sort((a, b) => a.localeCompare(b, 'en'));
  const resize = (text: string, next: readonly string[]) => (
    <Button
      disabled={next.length < mapReplicas.min || next.length > mapReplicas.max}
      onClick={() => showPlacement({ ...placement, replicas: next })}
    >
      {text}
    </Button>
  );
  return (
    <>
      <div className="lab-fields">
        {resize(mapWords.add, [...replicas, client])}
        {resize(mapWords.remove, replicas.slice(0, -1))}
      </div>
      <div className="lab-fields">
        {endpointsOf(placement).map((who) => (
          <Choice
            key={who}
            label={mapWords.who(who)}
            value={cityOf(placement, who).name}
            options={names}
            onChange={(city) => showPlacement(moveToCity(placement, who, city))}
          />
        ))}
      </div>
    </>
  );
}
