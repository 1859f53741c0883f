/**
 * The three worlds side by side. Below each stands what R1 and R2 heard there, joined where it is the same.
 */
import { Check, X } from 'lucide-react';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { useUi } from '../../../app/store/hooks/use-store.ts';
import { featureCalls } from '../../../engine/feature-calls.ts';
import { type GeneralsWorld, pairWorlds, type Seat, type WorldPair } from '../model/worlds.ts';
import type { service } from '../service.ts';
import { dutyWords, pairWords } from '../text/worlds.ts';
import { Army, orderColour } from './army.tsx';
import './worlds.css';

/** For a lesson: the worlds with the generals and the rules of its run. */
export function WorldsFigure() {
  const session = useUi((state) => state.info && JSON.stringify(state.info.session));
  const { value, problem, loading } = useAsk(session, (engine) =>
    featureCalls<typeof service>(engine, 'worlds').likeOpenRun(),
  );
  if (problem !== null) return <p role="alert">{problem}.</p>;
  return value === null || loading ? <div aria-busy /> : <Worlds worlds={value} />;
}

export function Worlds({ worlds }: { readonly worlds: readonly GeneralsWorld[] }) {
  return (
    <div className="worlds flex-fill" data-figure="Three worlds">
      {pairWorlds(worlds).map((pair) => (
        <Band key={pair.world} pair={pair} />
      ))}
      {worlds.map((world, before) => (
        <WorldView key={world.liar} world={world} number={before + 1} />
      ))}
    </div>
  );
}

/** It lies behind two seats, and shows its sign in the gap between them. */
function Band({ pair }: { readonly pair: WorldPair }) {
  const { replica, world, isSame } = pair;
  return (
    <p
      className={isSame ? 'worlds-band flex-column is-same' : 'worlds-band flex-column'}
      style={{ gridRow: replica + 2, gridColumn: `${2 * world - 1} / span 3` }}
      role="img"
      aria-label={pairWords(pair)}
    >
      <b>{isSame ? '=' : '≠'}</b>
      <span>{isSame ? 'same' : 'differs'}</span>
    </p>
  );
}

function WorldView({ world, number }: { readonly world: GeneralsWorld; readonly number: number }) {
  const { liar, seats, broken } = world;
  const isBroken = broken.length > 0;
  const Sign = isBroken ? X : Check;
  return (
    <section className="world" style={{ gridColumn: 2 * number - 1 }} aria-label={`World ${number}`}>
      <h2>
        World&nbsp;{number}: R{liar}&nbsp;lies
      </h2>
      <Army world={world} />
      {seats.map((seat) =>
        seat.replica === liar ? <span key={liar} /> : <SeatView key={seat.replica} seat={seat} />,
      )}
      <p className={isBroken ? 'world-duty is-broken' : 'world-duty'}>
        {dutyWords(world)}:{' '}
        <b>
          <Sign size="1.1em" strokeWidth={3} aria-hidden="true" />
          {isBroken ? 'violated' : 'holds'}
        </b>
      </p>
    </section>
  );
}

function SeatView({ seat: { replica, heard, decision } }: { readonly seat: Seat }) {
  return (
    <div className="world-seat flex-row">
      <b>R{replica} hears</b>
      <ul className="flex-row">
        {heard.map(({ from, order, isRefused }) => (
          <li key={`${from} ${order}`} data-colour={orderColour(order)}>
            R{from}: {isRefused ? <s>{order}</s> : order}
            {isRefused && ' forged'}
          </li>
        ))}
      </ul>
      <span>
        chooses <b>{decision}</b>
      </span>
    </div>
  );
}
