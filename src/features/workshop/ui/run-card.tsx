/**
 * What the judge has said so far: the verdict, the list of attacks, and the run on display with its player.
 */

import { type ReactNode, useRef } from 'react';
import { PlaybackBar } from '../../../app/player/playback-bar.tsx';
import { EmptyState } from '../../../app/widgets/empty-state.tsx';
import { Select } from '../../../app/widgets/fields/select.tsx';
import { Loading } from '../../../app/widgets/loading.tsx';
import { useSize } from '../../../app/widgets/use-size.ts';
import { formatCount } from '../../../core/text/names.ts';
import { countStallRuns } from '../model/progress.ts';
import type { ShownStep } from '../model/recording.ts';
import type { RunDebugger } from './debugger/use-debugger.ts';
import { ReplayDiagram } from './replay/diagram.tsx';
import type { OpenedStage } from './stages.ts';
import { isSearching, type JudgedCode } from './use-judge.ts';
import './replay/replay.css';

interface RunCardProps {
  readonly opened: OpenedStage;
  readonly code: string;
  readonly judged: JudgedCode | null;
  readonly debug: RunDebugger;
  /** The steps in which the chosen line ran. */
  readonly found: readonly ShownStep[];
}

const SIGNS = { passed: '✓', failed: '✕', waiting: '', skipped: '–' };
/** The slider has this many positions for each moment, so that a message can be held on its way. */
const POSITIONS = 20;

export function RunCard(props: RunCardProps): ReactNode {
  const { judged, debug, code, found, opened } = props;
  const { check, replay } = debug;
  const picture = useRef<HTMLDivElement>(null);
  const size = useSize(picture);
  const checks = judged?.judgement?.checks ?? [];
  const options = checks.flatMap((item, index) => {
    const language = item.kind === 'stored' ? opened.stage.language : undefined;
    return item.replay ? [[index, `${SIGNS[item.status]} ${item.title}`, language] as const] : [];
  });
  return (
    <section className="workshop-run surface" aria-label="The attack">
      <header>
        <div className="flex-fill">
          <h2 aria-live="polite" data-check={judged?.code === code ? check?.status : 'old'}>
            {describeVerdict(props)}
          </h2>
          {replay && <p className="hint">{describeProgress(props)}</p>}
        </div>
        {check && replay && (
          <Select
            aria-label="Attack to play"
            value={checks.indexOf(check)}
            options={options}
            onChange={debug.chooseCheck}
          />
        )}
      </header>
      <div className="replay-diagram" ref={picture}>
        {replay ? (
          Boolean(size?.height) && size && <ReplayDiagram {...{ replay, debug, size, found }} />
        ) : (
          <NoRun {...props} />
        )}
      </div>
      {replay && <Player debug={debug} end={replay.end} />}
    </section>
  );
}

function describeVerdict({ judged, debug: { check } }: RunCardProps): string {
  if (judged === null) return 'Ready to attack';
  const status = judged.judgement?.status;
  if (check?.status === 'failed') return `✕ ${check.headline}`;
  if (check?.status === 'skipped') return check.headline;
  if (status === 'mistake') return 'The code cannot be judged';
  if (status === 'passed' && !judged.isOpening) return '✓ Your protocol passes';
  if (isSearching(judged)) return 'Your code passes the stored attacks';
  if (check?.status !== 'passed') return 'Attacking …';
  return status === 'running' ? 'Your protocol holds so far …' : 'Your protocol holds in this run';
}

function describeProgress({ judged, code, opened: { stage } }: RunCardProps): string {
  if (!judged?.judgement || judged.code !== code) return 'This run used the code before your last change.';
  const { checks, status, runs } = judged.judgement;
  if (status === 'mistake') return 'The run is shown up to the error.';
  if (status === 'passed' && judged.isOpening) return 'Press “Attack it” to run the search as well.';
  if (isSearching(judged))
    return `The search goes on: ${runs} of about ${stage.budget + countStallRuns(stage)} runs.`;
  if (status === 'running') return 'The attacks are running …';
  const played = checks.filter((check) => check.kind === 'stored' && check.status !== 'skipped');
  const failed = played.filter((check) => check.status === 'failed').length;
  const skipped = stage.attacks.length - played.length;
  const others = skipped > 0 ? `, and ${formatCount(skipped, 'does', 'do')} not apply yet` : '';
  if (failed > 0) return `The code fails ${formatCount(failed, 'stored attack')}${others}.`;
  if (status === 'failed') return 'The code withstands the stored attacks, but not the search.';
  return `The code withstands ${formatCount(played.length, 'stored attack')}.`;
}

function NoRun({ judged, opened }: RunCardProps): ReactNode {
  if (judged !== null && (judged.judgement?.status ?? 'running') === 'running') return <Loading />;
  const invitation =
    opened.source === 'built-in'
      ? 'Press “Attack it” to see what the adversary can do to your code.'
      : 'This code came with a link or a file, so it runs only when you press “Attack it”.';
  return <EmptyState isFailure={judged !== null}>{judged?.judgement?.summary ?? invitation}</EmptyState>;
}

function Player({ debug, end }: { readonly debug: RunDebugger; readonly end: number }): ReactNode {
  const { actions, now, isPlaying, recording, step, isStepping } = debug;
  const steps = recording?.steps ?? [];
  const position = isStepping && step ? `Step ${steps.indexOf(step) + 1} of ${steps.length}` : null;
  return (
    <PlaybackBar
      isSecondary
      forwardName={recording ? 'Step' : 'Deliver'}
      actions={{ ...actions, seek: (to) => actions.seek(to / POSITIONS) }}
      isPlaying={isPlaying}
      position={now * POSITIONS}
      end={end * POSITIONS}
      valueText={position ?? `Moment ${Math.floor(now)} of ${end}`}
    >
      <span className="workshop-position hint">{position ?? 'Click a step (dot) to see it.'}</span>
    </PlaybackBar>
  );
}
