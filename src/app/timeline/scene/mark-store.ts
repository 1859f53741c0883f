/**
 * The marks on the lanes by kind: views entered, times at which a replica was down, timers from arming to
 * their end, and single marks. Each list is sorted by cursor.
 */
import type { Endpoint, TimeUs } from '../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { EngineApi } from '../../../engine/engine.ts';
import { firstWith } from './time-map.ts';

export type FetchedLaneMark = Awaited<ReturnType<EngineApi['laneMarks']>>[number];

/** A moment in both units of the axis. */
export interface AxisMoment {
  readonly at: TimeUs;
  readonly step: number;
  readonly cursor: number;
}

export interface ViewEntry extends AxisMoment {
  readonly view: number;
}

export interface Down {
  readonly from: AxisMoment;
  to: AxisMoment | null;
}

export interface Timer {
  readonly lane: Endpoint;
  readonly name: string;
  readonly from: AxisMoment;
  readonly until: TimeUs;
  /** The timer fired, was armed again, or was cancelled; null while it runs. */
  end: (AxisMoment & { readonly fired: boolean }) | null;
}

export class MarkStore {
  count = 0;
  readonly views = new Map<Endpoint, ViewEntry[]>();
  readonly downs = new Map<Endpoint, Down[]>();
  readonly timers: Timer[] = [];
  /** States reached and executions, drawn singly on their lanes. */
  readonly reached: FetchedLaneMark[] = [];
  /** Faults, and the clients' requests and accepted answers. */
  readonly faults: FetchedLaneMark[] = [];
  readonly clients: FetchedLaneMark[] = [];
  private readonly running = new Map<string, Timer>();

  append(from: number, marks: readonly FetchedLaneMark[]): boolean {
    if (from !== this.count) return false;
    for (const mark of marks) this.add(mark);
    this.count += marks.length;
    return true;
  }

  /** A store that grows independently. It shares all that can no longer change. */
  copy(): MarkStore {
    const running = structuredClone(this.running);
    return Object.assign(new MarkStore(), {
      count: this.count,
      views: new Map([...this.views].map(([lane, views]) => [lane, views.slice()])),
      downs: structuredClone(this.downs),
      timers: this.timers.map((timer) => (timer.end ? timer : running.get(`${timer.lane} ${timer.name}`))),
      reached: this.reached.slice(),
      faults: this.faults.slice(),
      clients: this.clients.slice(),
      running,
    });
  }

  private add(mark: FetchedLaneMark): void {
    const { lane } = mark;
    switch (mark.kind) {
      case 'state':
      case 'executed':
        this.reached.push(mark);
        break;
      case 'submitted':
      case 'accepted':
        this.clients.push(mark);
        break;
      case 'fault':
        this.faults.push(mark);
        break;
      case 'view':
        if (lane !== null)
          getOrInsert(this.views, lane, () => []).push({ ...momentOf(mark), view: mark.number ?? 0 });
        break;
      case 'down':
        this.faults.push(mark);
        if (lane !== null) this.goDown(lane, momentOf(mark));
        break;
      case 'up':
        this.faults.push(mark);
        if (lane !== null) this.comeUp(lane, momentOf(mark));
        break;
      case 'armed':
      case 'fired':
      case 'disarmed':
        if (lane !== null) this.turn(lane, mark);
    }
  }

  private goDown(lane: Endpoint, from: AxisMoment): void {
    const downs = getOrInsert(this.downs, lane, () => []);
    if (downs.at(-1)?.to === null) return;
    downs.push({ from, to: null });
    // A crash ends the replica's timers.
    for (const timer of this.running.values()) {
      if (timer.lane === lane) this.stop(timer, { ...from, fired: false });
    }
  }

  private comeUp(lane: Endpoint, to: AxisMoment): void {
    const last = this.downs.get(lane)?.at(-1);
    if (last !== undefined && last.to === null) last.to = to;
  }

  private turn(lane: Endpoint, mark: FetchedLaneMark): void {
    const before = this.running.get(`${lane} ${mark.name}`);
    if (before !== undefined) this.stop(before, { ...momentOf(mark), fired: mark.kind === 'fired' });
    if (mark.kind !== 'armed' || mark.until === null) return;
    const timer: Timer = { lane, name: mark.name, from: momentOf(mark), until: mark.until, end: null };
    this.timers.push(timer);
    this.running.set(`${lane} ${mark.name}`, timer);
  }

  private stop(timer: Timer, end: NonNullable<Timer['end']>): void {
    timer.end = end;
    this.running.delete(`${timer.lane} ${timer.name}`);
  }
}

function momentOf({ at, step, cursor }: FetchedLaneMark): AxisMoment {
  return { at, step, cursor };
}

/** Index of the first mark after this cursor's event. */
export function firstAfter(marks: readonly { readonly cursor: number }[], cursor: number): number {
  return firstWith(marks, (mark) => mark.cursor > cursor);
}

/** Index of the first mark at this time or later. */
export function firstFrom(marks: readonly { readonly at: TimeUs }[], time: TimeUs): number {
  return firstWith(marks, ({ at }) => at >= time);
}
