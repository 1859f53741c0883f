/** Creates empty columns for the diagram's arrows. */
import type { Arrows } from './arrows.ts';
import { Column } from './column.ts';

export type ArrowColumn = Exclude<keyof Arrows, 'from' | 'count'>;
export type ArrowColumns = { readonly [Name in ArrowColumn]: Column<Arrows[Name]> };

export function emptyColumns(): ArrowColumns {
  return {
    sentAt: new Column(Float64Array),
    endAt: new Column(Float64Array),
    sentStep: new Column(Uint32Array),
    endStep: new Column(Uint32Array),
    sender: new Column(Uint16Array),
    receiver: new Column(Uint16Array),
    type: new Column(Uint8Array),
    slot: new Column(Uint32Array),
    value: new Column(Uint8Array),
    letter: new Column(Uint32Array),
    fate: new Column(Uint8Array),
    cursor: new Column(Uint32Array),
    number: new Column(Uint32Array),
  };
}

export const arrowColumns = Object.keys(emptyColumns()) as readonly ArrowColumn[];
