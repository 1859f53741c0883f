/** Where the delays come from: distances and a factor, or a measured table. */
import { insideCityMs, usualStretch } from '../../../core/scenario/places/distance.ts';
import type { Placement } from '../model/placement.ts';
import { mapWords } from '../text/map.ts';
import { go, linkedCities } from './route.ts';
import { Select } from './select.tsx';
import { TableLoader } from './table-loader.tsx';

export function Delays({ placement }: { readonly placement: Placement }) {
  return (
    <div className="map-delays">
      {placement.table === null ? (
        <div className="map-row">
          <Select
            label={mapWords.stretch}
            value={placement.stretch}
            options={[1, 1.3, 1.5, usualStretch, 3]}
            onChange={(stretch) => go({ ...placement, stretch })}
          />
          <p className="hint">{mapWords.inside(insideCityMs)}</p>
        </div>
      ) : (
        <div className="map-row">
          <p role="status">{mapWords.loaded(placement.table.cities.length)}</p>
          {placement.table.cities.length > linkedCities && <p className="hint">{mapWords.partlyLinked}</p>}
          <button type="button" className="button" onClick={() => go({ ...placement, table: null })}>
            {mapWords.unload}
          </button>
        </div>
      )}
      <TableLoader placement={placement} />
    </div>
  );
}
