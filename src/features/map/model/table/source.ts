/** What a file of delays holds, whatever its format, and the table that is made from it. */
import type { WrittenNumber } from '../../../../core/scenario/formats/numbers.ts';
import type { GeoPlace } from '../../../../core/scenario/places/match.ts';
import type { DelayMeasure } from './headings.ts';

export interface DelayTable {
  readonly cities: readonly string[];
  /** One-way delays, by sender and receiver in the order of `cities`. */
  readonly delaysMs: readonly (readonly number[])[];
}

export interface DelayEntry {
  readonly from: string;
  readonly to: string;
  readonly delay: WrittenNumber;
  /** What the headings above it say. */
  readonly measure: DelayMeasure;
  where(): string;
}

/** Numbers that could be the delays: a matrix, a column of a list, or a key of JSON. */
export interface DelaySeries {
  readonly name: string;
  /** The name of its column or key; for a matrix, what its corner measures if that is no delay. */
  readonly heading: string;
  entries(): readonly DelayEntry[];
}

export interface Source {
  readonly series: readonly DelaySeries[];
  /** Where something stands that belongs to no series. */
  readonly unread: readonly string[];
}

export type FindPlace = (name: string) => GeoPlace | undefined;

/** Says what part of a file is not used as it stands. */
export interface TableNotice {
  readonly kind:
    | 'unknown'
    | 'incomplete'
    | 'shared'
    | 'repeated'
    | 'zero'
    | 'slow'
    | 'fast'
    | 'mirrored'
    | 'uneven'
    | 'unread'
    | 'otherUnit'
    | 'otherWays';
  readonly about: readonly string[];
}
