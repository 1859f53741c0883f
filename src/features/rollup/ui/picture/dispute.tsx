/** The dispute has one row for each halving, drawn to scale. Below the rows are the claims of both sides. */
import { EyeOff, ScanSearch } from 'lucide-react';
import type { ReactNode } from 'react';
import { LabCard } from '../../../../app/lab/lab-page.tsx';
import { useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { formatCount } from '../../../../core/text/names.ts';
import type { Bisection, ClaimedRoots } from '../../game/bisection.ts';
import type { Scene } from '../../game/scene.ts';
import { partyNames, pictureWords as words } from '../../text/picture.ts';
import { afterWords, aliceWords, stepWords } from '../../text/rollup.ts';

const SIDES = ['sequencer', 'watcher'] as const;

export function Dispute({ searches, judged }: Scene): ReactNode {
  const now = searches.at(-1);
  if (!now?.isOn) return <Check now={now} />;
  const { low, high, last, steps } = now;
  const rows = last ? searches.length : 1 + Math.ceil(Math.log2(steps));
  return (
    <LabCard title={words.dispute} note={words.disputed} className="rlp-dispute">
      <div className="rlp-halves" aria-hidden="true">
        {[...Array(rows).keys()].map((row) => (
          <Range key={row} range={searches[row]} before={searches[row - 1]} />
        ))}
      </div>
      <div className="rlp-claims">
        <b>{last ? stepWords(high.step, last) : words.range(low.step, high.step)}</b>
        <Claims now={now} judged={judged} />
      </div>
    </LabCard>
  );
}

export function NoCheck(): ReactNode {
  return (
    <LabCard title={words.unwatched} className="rlp-dispute">
      <p className="rlp-unchecked muted">
        <EyeOff size="5em" strokeWidth={1} /> <br /> {words.unexecuted}
      </p>
    </LabCard>
  );
}

/** Before a dispute, two columns compare the results of both sides. */
function Check({ now }: { readonly now: Bisection | undefined }): ReactNode {
  if (!now?.high.watcher)
    return (
      <LabCard title={words.check} className="rlp-dispute">
        <p className="rlp-unchecked muted">
          <ScanSearch size="5em" strokeWidth={1} /> <br /> {words.unchecked}
        </p>
      </LabCard>
    );
  const { high } = now;
  const largest = Math.max(1, ...Object.values(high.alice).map(Number));
  return (
    <LabCard title={words.check} note={words.result} className="rlp-dispute">
      <div className="rlp-columns" aria-hidden="true">
        {SIDES.map((side) => (
          <p
            key={side}
            className="flex-column"
            data-colour={high[side] === high.watcher ? 'valueA' : 'valueB'}
          >
            <b>{aliceWords(high.alice[high[side]])}</b>
            <i style={{ flexGrow: Number(high.alice[high[side]] ?? 0) / largest }} />
            {words.results[side]}
          </p>
        ))}
      </div>
      <Claims now={now} judged={null} />
    </LabCard>
  );
}

function Range({ range, before }: Readonly<Record<'range' | 'before', Bisection | undefined>>): ReactNode {
  if (range === undefined) return <p className="rlp-track" />;
  const { low, high, steps } = range;
  const isFirstAgreed = before?.low.step === 0 && low.step > steps / 5;
  const transformOrigin = before && before.low.step < low.step ? 'right' : 'left';
  return (
    <>
      <span>{formatCount(high.step - low.step, 'step')}</span>
      <p className="rlp-track">
        <span data-colour="valueA" style={{ width: `${(100 * low.step) / steps}%` }}>
          {isFirstAgreed && <b>{words.agreed}</b>}
        </span>
        <i
          data-colour="valueB"
          style={{ width: `${(100 * (high.step - low.step)) / steps}%`, transformOrigin }}
        />
      </p>
    </>
  );
}

/** The visitor has to compare the roots in the middle, so their colour does not give the answer away. */
function Claims({ now, judged }: { readonly now: Bisection } & Pick<Scene, 'judged'>): ReactNode {
  const { low, middle, high } = now;
  const claims = [low, middle, high].filter((claim) => claim !== null);
  const part = useLabPart();
  const cell = (claim: ClaimedRoots, root: string): ReactNode => {
    const colour = claim === middle ? 'none' : root === claim.watcher ? 'valueA' : 'valueB';
    return (
      <td key={claim.step} data-colour={colour}>
        <b>{aliceWords(claim.alice[root])}</b>
        <br /> root <code>{root.slice(0, 4)}</code>
      </td>
    );
  };
  return (
    <table>
      <thead>
        <tr>
          <td className="muted">{words.balance}</td>
          {claims.map((claim) => (
            <th
              key={claim.step}
              scope="col"
              {...part(claim === low ? 'start' : claim === high ? 'end' : 'middle')}
            >
              {afterWords(claim.step)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {SIDES.map((side) => (
          <tr key={side}>
            <th scope="row">{partyNames[side]}</th>
            {claims.map((claim) => cell(claim, claim[side]))}
          </tr>
        ))}
        {judged && (
          <tr className="rlp-judged">
            <th scope="row" colSpan={2}>
              {words.judges(judged.isOutdated)}
            </th>
            {cell(high, judged.root)}
          </tr>
        )}
      </tbody>
    </table>
  );
}
