/**
 * The dispute as a picture: a row for each stretch, half as long as the one above it, and the last one once
 * more over the whole width, with what each side says of its ends.
 */

import type { Claim, Search } from '../game/search.ts';
import {
  afterWords,
  type RollupSide,
  rollupHeadings,
  saysWords,
  stepWords,
  stretchWords,
} from '../text/rollup.ts';

interface DisputeProps {
  readonly searches: readonly Search[];
  readonly side: RollupSide;
}

export function Dispute({ searches, side }: DisputeProps) {
  const now = searches.at(-1);
  if (!now || (!now.isOn && now.high.sequencer === now.high.watcher)) return null;
  const { isOn, low, middle, high, last } = now;
  return (
    <figure className="rlp-dispute" aria-label={rollupHeadings.dispute}>
      {isOn && <Halves searches={searches} now={now} />}
      <p className="rlp-stretch">
        {last ? stepWords(high.step, last, side) : stretchWords(low.step, high.step, isOn)}
      </p>
      <dl className="rlp-claims">
        {[low, middle, high].map(
          (claim) =>
            claim && <Claims key={claim.step} claim={claim} side={side} isAsked={claim === middle} />,
        )}
      </dl>
    </figure>
  );
}

/** The rows to scale, and below them what leads from the last one to the bar. */
function Halves({ searches, now }: Pick<DisputeProps, 'searches'> & { readonly now: Search }) {
  const percent = (step: number) => (step / now.steps) * 100;
  return (
    <div className="rlp-halves" aria-hidden="true">
      {searches.map(({ low, high }, at) => (
        <i
          key={high.step - low.step}
          style={{
            marginLeft: `${percent(low.step)}%`,
            width: `${percent(high.step - low.step)}%`,
            transformOrigin: searches[at - 1]?.low.step === low.step ? 'left' : 'right',
          }}
        />
      ))}
      <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
        <path d={`M${percent(now.low.step)} 0H${percent(now.high.step)}L100 10H0Z`} />
      </svg>
    </div>
  );
}

interface ClaimsProps {
  readonly claim: Claim;
  readonly side: RollupSide;
  /** The visitor has to compare these, so nothing gives the answer away. */
  readonly isAsked: boolean;
}

function Claims({ claim, side, isAsked }: ClaimsProps) {
  const isDisputed = claim.watcher !== '' && claim.sequencer !== claim.watcher;
  const look = isAsked ? 'is-asked' : isDisputed ? 'is-disputed' : '';
  return (
    <div className={look}>
      <dt>{afterWords(claim.step)}</dt>
      {(['sequencer', 'watcher'] as const).map((one) => (
        <dd key={one}>
          {saysWords(one, side)} <code>{claim[one].slice(0, 8) || '?'}</code>
        </dd>
      ))}
    </div>
  );
}
