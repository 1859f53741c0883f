/** Selects a replica or a client, with buttons for up to eleven of them and a list for more. */

import type { Endpoint } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { endpointName } from '../../format/names.ts';
import { Button } from '../../widgets/button.tsx';
import { Select } from '../../widgets/fields/select.tsx';
import { useNamed } from '../../widgets/names.ts';

interface SeatPickerProps {
  readonly frame: Frame;
  readonly chosen: Endpoint;
  readonly onChoose: (end: Endpoint) => void;
}

/** With more replicas and clients than this, a list replaces the buttons. */
const maxButtons = 11;

export function SeatPicker({ frame, chosen, onChoose }: SeatPickerProps) {
  const named = useNamed();
  const seats = [...frame.replicas, ...frame.clients].map(({ id }) => id);
  if (seats.length > maxButtons) {
    return (
      <label className="field insp-seats">
        Replica or client
        <Select
          value={endpointName(chosen)}
          options={seats.map(endpointName).map((name) => [name, named(name)])}
          onChange={(name) => onChoose(seats.find((end) => endpointName(end) === name) ?? 0)}
        />
      </label>
    );
  }
  return (
    <fieldset className="insp-seats toggles">
      <legend className="visually-hidden">Replica or client</legend>
      {seats.map((end) => (
        <Button key={end} aria-pressed={end === chosen} onClick={() => onChoose(end)}>
          {named(endpointName(end))}
        </Button>
      ))}
    </fieldset>
  );
}
