/**
 * Decides when the run on Home plays, and carries out a visitor's faults. The run rests while it is out of
 * sight, once it is stuck or has forked, and after it has played twice without a touch.
 */
import { createStore } from 'zustand/vanilla';
import { selectPlaying, type UiStore } from '../../../../app/store/state/state.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { isAllDone } from '../../../../session/frames/all-done.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import type { SessionSource } from '../../../../session/run/sources.ts';
import { HOME_SCENARIOS, type LiarCount } from '../../path/model/home-run.ts';
import type { FramesBeforeCrash } from './latest-slots.ts';

/** Slow enough to read the captions. */
const SPEED = 0.7;
const REPEATS = 1;
/** How long the caption of a touch, or of the run's end, stays before the run continues. */
const READING_MS = { touch: 1200, end: 3000 };
/** The most deliveries after a touch. A run is stuck without a quorum, and after a fork. */
const DELIVERIES = { working: 60, stuck: 6 };

function countRunning({ replicas }: Frame): number {
  return replicas.filter(({ status }) => status === 'up').length;
}

function hasForked({ broken }: Frame): boolean {
  return broken?.property === 'agreement';
}

export function homeRun(liars: LiarCount): SessionSource {
  return { kind: 'checked', scenario: HOME_SCENARIOS[liars] };
}

interface DemoState {
  /** It stays true while the run only waits for its reader, or to be seen again. */
  readonly isOn: boolean;
  readonly liars: LiarCount;
  readonly beforeCrash: FramesBeforeCrash;
}

export class Demo {
  readonly state = createStore<DemoState>(() => ({ isOn: false, liars: 0, beforeCrash: {} }));
  private readonly store: UiStore;
  private readonly unsubscribe: () => void;
  private isSeen = false;
  private isClosed = false;
  /** True from the fork until the visitor's next change. */
  private isAtFork = false;
  private repeatsLeft = REPEATS;
  private deliveries = 0;
  private addedPayments = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private lastChange: Promise<void> = Promise.resolve();

  /** The store must already hold the run without liars. */
  constructor(store: UiStore) {
    this.store = store;
    store.getState().actions.setSpeed(SPEED);
    store.getState().actions.setSkipsRoutine(true);
    this.unsubscribe = store.subscribe((now, before) => {
      if (!selectPlaying(now)) return;
      // Playing starts in a queue, so it may start after it was called off.
      if (!this.mayPlay()) now.actions.pause();
      else if (now.landed !== before.landed) this.onDelivery(before.landed);
    });
  }

  setSeen(isSeen: boolean): void {
    this.isSeen = isSeen;
    this.update();
  }

  setOn(isOn: boolean): void {
    this.deliveries = 0;
    this.state.setState({ isOn });
    this.update();
  }

  /** Crashes or recovers a replica. A new payment always follows, so that the consequences can be seen. */
  toggle(replica: ReplicaId): Promise<void> {
    this.repeatsLeft = 0;
    return this.change(async () => {
      const { frame, info, actions } = this.store.getState();
      const command = frame?.replicas[replica]?.status === 'crashed' ? 'recover' : 'crash';
      if (frame && command === 'crash')
        this.state.setState(({ beforeCrash }) => ({ beforeCrash: { ...beforeCrash, [replica]: frame } }));
      const submitted = frame?.clients.reduce((sum, client) => sum + client.submitted, 0);
      const areAllSent = submitted === (info?.load?.count ?? 0) + this.addedPayments;
      if (areAllSent && (await actions.intervene({ do: 'submit' }))) this.addedPayments += 1;
      return !this.isClosed && actions.intervene({ do: command, replica });
    });
  }

  chooseLiars(liars: LiarCount): Promise<void> {
    this.repeatsLeft = 0;
    this.state.setState({ liars });
    return this.startAgain();
  }

  startAgain(): Promise<void> {
    return this.change(() => {
      this.addedPayments = 0;
      return this.store.getState().actions.open(homeRun(this.state.getState().liars));
    });
  }

  /** The next screen plays its runs in the same store. */
  close(): void {
    this.isClosed = true;
    this.setOn(false);
    this.unsubscribe();
    this.store.getState().actions.setSpeed(1);
    this.store.getState().actions.setSkipsRoutine(false);
  }

  /** Changes wait for each other, because each depends on the frame that the last one left. */
  private change(apply: () => Promise<boolean>): Promise<void> {
    const next = async (): Promise<void> => {
      if (this.isClosed) return;
      clearTimeout(this.timer);
      this.store.getState().actions.pause();
      this.state.setState({ isOn: true });
      this.isAtFork = false;
      const isApplied = await apply();
      if (this.isClosed) return;
      this.deliveries = 0;
      if (isApplied) this.updateAfter(READING_MS.touch);
      else this.setOn(false);
    };
    this.lastChange = this.lastChange.then(next, next);
    return this.lastChange;
  }

  private onDelivery(before: Frame | null): void {
    const { landed, info } = this.store.getState();
    if (landed === null || info === null) return;
    this.deliveries += 1;
    const hasQuorum = countRunning(landed) >= info.cluster.quorum;
    const maxDeliveries = hasQuorum && !hasForked(landed) ? DELIVERIES.working : DELIVERIES.stuck;
    const isDone = isAllDone(landed, info);
    this.isAtFork = hasForked(landed) && before !== null && !hasForked(before);
    if (isDone && this.repeatsLeft > 0) {
      this.repeatsLeft -= 1;
      this.updateAfter(READING_MS.end);
    } else if (isDone || this.isAtFork || this.deliveries >= maxDeliveries) {
      this.setOn(false);
    }
  }

  private mayPlay(): boolean {
    return this.isSeen && this.state.getState().isOn;
  }

  private updateAfter(ms: number): void {
    clearTimeout(this.timer);
    this.store.getState().actions.pause();
    this.timer = setTimeout(() => this.update(), ms);
  }

  private update(): void {
    const { landed, info, actions } = this.store.getState();
    clearTimeout(this.timer);
    if (!this.mayPlay()) actions.pause();
    else if (this.isAtFork || (landed && info && isAllDone(landed, info))) void this.startAgain();
    else actions.play();
  }
}
