/** The lane marks in columns, without their commands. As objects, they took 110 bytes per event. */

import { endpointIndex, firstClientIndex } from '../../core/kernel/ids.ts';
import { type LaneMark, laneMarkKinds } from './lane-marks.ts';
import { Names } from './names.ts';
import { NumberColumn } from './number-column.ts';
import type { TraceIndex } from './trace-index.ts';

const allLanes = 0xffff;

export class LaneMarkLog {
  private kinds = new NumberColumn(Uint8Array);
  private lanes = new NumberColumn(Uint16Array);
  private cursors = new NumberColumn(Uint32Array);
  private names = new NumberColumn(Uint16Array);
  /** NaN means that there is no value. */
  private numbers = new NumberColumn(Float64Array);
  private untils = new NumberColumn(Float64Array);
  private words = new Names();

  get length(): number {
    return this.cursors.length;
  }

  push({ kind, lane, cursor, name, number, until }: LaneMark): void {
    this.kinds.push(laneMarkKinds.indexOf(kind));
    this.lanes.push(lane === null ? allLanes : endpointIndex(lane));
    this.cursors.push(cursor);
    this.names.push(this.words.add(name));
    this.numbers.push(number ?? Number.NaN);
    this.untils.push(until ?? Number.NaN);
  }

  since(from: number, max: number, index: TraceIndex): LaneMark[] {
    const marks: LaneMark[] = [];
    const first = Math.max(0, from);
    for (let row = first; row < Math.min(this.length, first + max); row++) marks.push(this.mark(row, index));
    return marks;
  }

  /** The marks of the events before `cursor`. */
  upTo(cursor: number): LaneMarkLog {
    const copy = new LaneMarkLog();
    const count = this.cursors.countUpTo(cursor);
    copy.kinds = this.kinds.upTo(count);
    copy.lanes = this.lanes.upTo(count);
    copy.cursors = this.cursors.upTo(count);
    copy.names = this.names.upTo(count);
    copy.numbers = this.numbers.upTo(count);
    copy.untils = this.untils.upTo(count);
    copy.words = this.words;
    return copy;
  }

  private mark(row: number, index: TraceIndex): LaneMark {
    const [cursor, place] = [this.cursors.at(row) as number, this.lanes.at(row) as number];
    return {
      kind: laneMarkKinds[this.kinds.at(row) as number] as LaneMark['kind'],
      lane: place === allLanes ? null : place >= firstClientIndex ? `c${place - firstClientIndex}` : place,
      cursor,
      at: index.timeOf(cursor - 1),
      step: index.stepOf(cursor - 1),
      name: this.words.word(this.names.at(row) as number),
      number: numberOrNull(this.numbers.at(row)),
      until: numberOrNull(this.untils.at(row)),
    };
  }
}

function numberOrNull(value: number | undefined): number | null {
  return value === undefined || Number.isNaN(value) ? null : value;
}
