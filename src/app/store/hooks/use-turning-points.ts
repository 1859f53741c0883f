/**
 * The turning points that the page may show: those that the run has passed, and on request the later ones.
 */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Story, TurningPoint } from '../../../session/frames/story.ts';
import { getOutcomeStore, type OutcomeState } from '../playback/outcome-store.ts';
import { useAsk } from './use-ask.ts';
import { usePage, useUi } from './use-store.ts';

export interface ShownPoint extends TurningPoint {
  /** Its place in the story, from 1. The list and the marks under the playhead share it. */
  readonly number: number;
  /**
   * True if only the outcome tells it: the playhead has never been there, or a liar's choice is still open.
   */
  readonly isFuture: boolean;
}

interface TurningPoints {
  readonly points: readonly ShownPoint[];
  /** The engine's answer. Null until it has come, and if the story is a secret. */
  readonly story: Story | null;
  readonly isLoading: boolean;
}

export function useTurningPoints(): TurningPoints {
  const { key, reached, report } = useStore(getOutcomeStore(usePage().store));
  // A slide may return to a moment from which the lecturer has already gone on.
  const predictsAt = useUi(({ hidesFuture, landed }) => (hidesFuture ? (landed?.cursor ?? 0) : null));
  const cursor = predictsAt ?? reached;
  const { value: story, loading } = useAsk(key === '' ? null : `${cursor} ${key}`, (_, inParts) =>
    inParts.story(cursor),
  );
  const points = useMemo(
    () => listShownPoints(story, { reached, report }, predictsAt),
    [story, reached, report, predictsAt],
  );
  return { points, story, isLoading: loading };
}

/** @param predictsAt the cursor after which a class is to predict the run; null if it is not */
export function listShownPoints(
  story: Story | null,
  { reached, report }: Pick<OutcomeState, 'reached' | 'report'>,
  predictsAt: number | null,
): readonly ShownPoint[] {
  if (story === null) return [];
  // The engine's last answer may be about a later moment, or an earlier one.
  const past = story.points.filter(({ cursor }) => cursor <= (predictsAt ?? reached));
  const toldUntil = past.at(-1)?.cursor ?? 0;
  const foretold = predictsAt === null ? (report?.points ?? []) : [];
  const later = foretold.filter(
    ({ id, cursor }) => cursor > toldUntil && !past.some((point) => point.id === id),
  );
  return [...past, ...later].map((point, index) => ({
    ...point,
    number: index + 1,
    isFuture: index >= past.length,
  }));
}
