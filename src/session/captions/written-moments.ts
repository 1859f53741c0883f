/**
 * Finds the written moments of a run: those at which its scenario has a caption. Each caption is looked
 * for after the one before it, so one that never happens also silences the rest. A caption appears when the
 * instant of its event is complete, and stays until the next event that is not routine.
 */

import type { SimCommand } from '../../core/kernel/commands/types.ts';
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import { isChange } from '../../core/kernel/members.ts';
import { isRead } from '../../core/kernel/reads.ts';
import type { ReplicaEvent, TraceEvent } from '../../core/kernel/trace.ts';
import type { CaptionName } from '../../core/scenario/questions.ts';
import type { Caption, Commentary } from '../../core/scenario/types.ts';
import { cites, decides, isAnswer, refuses } from '../../core/sim/event-predicates.ts';
import type { Frame } from '../frames/frame.ts';
import { lastUpTo } from '../history/last-up-to.ts';
import type { RunLog } from '../history/run-log.ts';
import { isActivity } from '../playback/round.ts';
import type { PageRun } from '../run/page-run.ts';

interface WrittenMoment {
  readonly text: string;
  /** The first cursor that shows it. */
  readonly from: number;
  /** The first cursor that no longer does; null while that is not known. */
  until: number | null;
}

export class WrittenMoments {
  private readonly run: PageRun;
  private readonly captions: readonly Caption[];
  private readonly conclusion: string | undefined;
  private readonly end: number;
  private readonly found: WrittenMoment[] = [];
  /** The number of events that were examined. */
  private read = 0;
  /** How often the event of the next caption has happened. */
  private count = 0;
  /** The time of the instant whose end shows the next caption. */
  private due: TimeUs | null;

  /** @param end it examines only the events before this cursor */
  constructor(run: PageRun, { captions = [], conclusion }: Commentary, end = Infinity) {
    this.end = end;
    this.run = run;
    this.captions = captions;
    this.conclusion = conclusion;
    this.due = captions[0]?.on === 'start' ? 0 : null;
  }

  /** The same captions, for a copy of the run. */
  forCopy(run: PageRun): WrittenMoments {
    return new WrittenMoments(run, { captions: this.captions });
  }

  /** The place of a caption among all of them. Null if none has this name. */
  indexOf({ on, nth = 1 }: CaptionName): number | null {
    const indices = this.captions.flatMap((caption, index) => (caption.on === on ? index : []));
    return indices[nth - 1] ?? null;
  }

  /** True if a caption has yet to appear after this cursor. */
  hasMoreAfter(cursor: number): boolean {
    return this.cursors().filter((from) => from <= cursor).length < this.captions.length;
  }

  /** What the scenario says at this frame. */
  toldAt({ cursor, broken }: Frame): Pick<Frame, 'caption' | 'conclusion'> {
    const passed = this.cursors().filter((from) => from <= cursor).length;
    const point = this.found[passed - 1];
    const isShown = point !== undefined && cursor < (point.until ?? Number.POSITIVE_INFINITY);
    const { conclusion } = this;
    const isAsTold = passed === this.captions.length && (broken === undefined || this.expectsViolation);
    return {
      ...(isShown && { caption: { text: point.text, from: point.from } }),
      ...(isAsTold && conclusion !== undefined && { conclusion }),
    };
  }

  /** The cursors of the moments in the events so far, ascending. */
  cursors(): readonly number[] {
    this.readOn();
    return this.found.map(({ from }) => from);
  }

  /** If a caption may be due at this cursor, simulates one more event to see whether its instant is over. */
  async settle(cursor: number): Promise<void> {
    this.readOn();
    if (this.due !== null && cursor >= this.read) await this.run.extend(() => this.run.length > this.read);
  }

  private get expectsViolation(): boolean {
    const { until, expect } = this.run.session.scenario;
    return until.violated !== undefined || Object.values(expect.verdicts).includes('violated');
  }

  private readOn(): void {
    const { run, found, captions } = this;
    const idle = new Set(run.assembly.manifest.idleTypes);
    const isOver = (): boolean => found.length === captions.length && found.at(-1)?.until !== null;
    if (isOver() || (this.read >= this.end && this.due === null)) return;
    for (const event of run.recording.read(this.read)) {
      if (this.due !== null && (event.at > this.due || event.index >= this.end)) this.appear();
      if (event.index >= this.end) return;
      this.read = event.index + 1;
      const [last, next] = [found.at(-1), captions[found.length]];
      if (last?.until === null && isActivity(event, idle)) last.until = this.read;
      if (isOver()) return;
      if (next === undefined || this.due !== null || !matchesEvent(next, event, run.recording.log)) continue;
      if (++this.count < (next.times ?? 1)) continue;
      // Moves stop at a violation, also within its instant.
      if (next.on === 'violated') this.appear();
      else this.due = event.at;
    }
    if (this.due !== null && run.ended !== null) this.appear();
  }

  private appear(): void {
    this.found.push({ text: this.captions[this.found.length]?.say ?? '', from: this.read, until: null });
    this.count = 0;
    this.due = null;
  }
}

/** Tells whether an event is what a caption waits for. */
function matchesEvent(caption: Caption, event: TraceEvent, { marks }: RunLog): boolean {
  const { on, replica } = caption;
  const isAt = (id: ReplicaId | undefined): boolean => replica === undefined || replica === id;
  if (on === 'leader' || on === 'violated') {
    const mark = marks[lastUpTo(marks, ({ cursor }) => cursor, event.index + 1)];
    if (mark?.cursor !== event.index + 1) return false;
    return on === 'leader' ? (mark.leaders ?? []).some(isAt) : mark.broken !== undefined;
  }
  switch (event.kind) {
    case 'command': {
      const { command, refused } = event;
      return isNamed(command, on) && refused === null && (!('replica' in command) || isAt(command.replica));
    }
    case 'client':
      return on === 'answered' && isAnswer(event);
    case 'replica':
      return isAt(event.replica) && does(event, caption);
    case 'lost':
      return false;
  }
}

/** The trace holds a read or a change of members as a `submit`, so these have two names. */
function isNamed(command: SimCommand, name: string): boolean {
  if (command.do === 'submit' && name === 'read') return isRead(command.operation);
  if (command.do === 'submit' && name === 'members') return isChange(command.operation);
  return command.do === name;
}

function does(event: ReplicaEvent, { on, slot }: Caption): boolean {
  if (on === 'decided') return decides(event, slot);
  if (on === 'refused') return refuses(event);
  return cites(event, on) || event.sent.some(({ message }) => message.type === on);
}
