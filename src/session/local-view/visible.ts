/** Reduces a frame, and the description of a run, to what one replica knows. */

import { digestText } from '../../core/kernel/crypto/hash.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import type { Frame } from '../frames/frame.ts';
import type { LocalView } from '../open/local-view.ts';
import type { RunInfo } from '../open/run-info.ts';
import type { PageRun } from '../run/page-run.ts';
import { localKnowledge } from './knowledge.ts';
import { localFrame } from './local-frame.ts';
import { unknownHere } from './text/unknown.ts';

/** A frame of the view's run. If its own replica is the hidden liar, messages in flight would reveal that. */
export function visibleFrame({ run, replica, hidesLiar, keepsLetters }: LocalView, frame: Frame): Frame {
  const known = localFrame(frame, localKnowledge(run, frame.cursor, replica), run.assembly.manifest);
  // The messages are removed first, because the values that they carry would get letters.
  const seen: Frame = hidesLiar ? { ...known, inFlight: [], wayHidden: true } : known;
  return run.withBoard(keepsLetters ? { ...seen, keepsLetters } : seen);
}

/** Removes acts, marks and results that no replica knows. */
export function localInfo(info: RunInfo, viewer: ReplicaId, { session }: PageRun): RunInfo {
  return {
    ...info,
    viewer,
    // The page needs these only to notice a different past, so a digest of each act is enough.
    interventions: session.interventions.map((act) => ({
      at: toMicroseconds(act.atMs),
      cursor: 0,
      text: digestText(JSON.stringify(act)),
    })),
    marks: [],
    hasFaults: { own: false, prepared: false },
    undoes: info.canUndo ? unknownHere.undone : null,
    undoKind: undefined,
    redoes: info.canRedo ? unknownHere.redone : null,
    branches: info.branches.map((branch) => ({ ...branch, differs: unknownHere.branch })),
  };
}
