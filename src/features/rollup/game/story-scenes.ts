/** Records a story as scenes: one for each event, and one for each tick of the clock. */
import { decode } from '../../../core/ledger/bytes/encoding.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { getRollup, tipOf } from '../model/bridge/book.ts';
import { waitOf } from '../model/bridge/inbox.ts';
import { limits } from '../model/bridge/limits.ts';
import { provers, receiptCodec } from '../model/bridge/validity.ts';
import { isProved, type RollupScript, type StoryRunner } from '../model/play/scripts.ts';
import type { RollupEvent } from '../text/rollup.ts';
import { judgeStep, samplePayments, updateScene } from './read-scene.ts';
import { type BatchContent, type Dial, emptyScene, hasEnded, type Scene } from './scene.ts';

export interface StoryScene extends Scene {
  readonly event: RollupEvent | { readonly did: 'start' } | { readonly did: 'tick' };
  /** The number of rows that the main ledger has executed. */
  readonly rows: number;
  /** This scene sums up the story. */
  readonly isResult?: boolean;
}

export function firstScene(runner: StoryRunner, story: RollupScript): StoryScene {
  return withStory({ ...emptyScene, event: { did: 'start' }, rows: 0 }, runner, story, null);
}

/** Adds the scene after the latest row. A row that is neither an event nor a tick updates the last scene. */
export function withScene(
  scenes: readonly StoryScene[],
  runner: StoryRunner,
  story: RollupScript,
  happened: RollupEvent | null,
): readonly StoryScene[] {
  const { rows, view, programs } = runner.localLedger;
  const before = scenes.at(-1) ?? firstScene(runner, story);
  const event: StoryScene['event'] =
    happened ?? (rows.at(-1)?.row.kind === 'tick' ? { did: 'tick' } : before.event);
  const source = [before, view.ledger, runner.participants, programs] as const;
  const scene = {
    ...before,
    ...((before.batch !== 'none' || event.did === 'post') && updateScene(...source)),
    ...(event.did === 'judge' && { judged: judgeStep(...source) }),
    event,
  };
  const earlier = event === before.event ? scenes.slice(0, -1) : scenes;
  return [...earlier, withStory(scene, runner, story, before.dial)];
}

function withStory(
  scene: StoryScene,
  runner: StoryRunner,
  story: RollupScript,
  last: Dial | null,
): StoryScene {
  const dial = story.skips || story.isSilent ? withdrawalDial(runner, last) : scene.dial;
  return {
    ...scene,
    end: hasEnded(scene) ? runner.gained() : null,
    rows: runner.localLedger.rows.length,
    content: scene.content?.samples ? scene.content : contentOf(runner, story),
    dial: isProved(story) ? proofDial(runner) : dial,
  };
}

function contentOf({ participants, localLedger }: StoryRunner, story: RollupScript): BatchContent | null {
  const { prepared, watcher } = participants;
  if (!prepared?.entries.length) return null;
  const isHidden = story.hidesData && watcher.runs.at(-1)?.batch !== prepared.batch;
  return {
    payments: prepared.entries.length,
    root: prepared.states.at(-1)?.hash ?? '',
    samples: isHidden ? null : samplePayments(prepared, localLedger.programs),
  };
}

/** The count stops when a batch includes the withdrawal. */
function withdrawalDial({ localLedger: { view } }: StoryRunner, last: Dial | null): Dial {
  const state = createTrieView(view.ledger);
  const rollup = getRollup(state);
  const waited = Number(waitOf(state, rollup, tipOf(state, rollup).taken, view.tick));
  return { kind: 'withdrawal', count: Math.max(waited, last?.count ?? 0), total: Number(limits.escapeTicks) };
}

function proofDial({ localLedger, participants }: StoryRunner): Dial {
  const batch = Number(participants.prepared?.batch);
  const sent = localLedger.rows.find(({ row }) => row.kind === 'attest' && row.batch === batch);
  const signatures = decode(receiptCodec, String(sent?.row.proof ?? ''));
  return { kind: 'proof', count: 'ok' in signatures ? signatures.ok.length : 0, total: provers.length };
}
