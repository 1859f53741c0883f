/** What the client on each side of the cut was told, along the time of a run. */
import type { ReactNode } from 'react';
import { payees } from '../model/cut.ts';
import type { CutMoment, CutPayment, CutRun } from '../model/outcome.ts';
import { cutWords, paymentWords } from '../text/cut.ts';

/** Share of the axis that stays free after the last event, for its label. */
const ROOM = 0.2;

/** The time at which a common axis of these runs ends. */
export function axisEnd(runs: readonly CutRun[]): number {
  const moments = runs.flatMap(({ payments, mended }) => [
    mended,
    ...payments.flatMap(({ answer, undone }) => [answer ?? [], undone ?? []].flat()),
  ]);
  return Math.max(...moments.map(({ at }) => at)) / (1 - ROOM);
}

export interface LanesProps {
  readonly run: CutRun;
  readonly end: number;
  readonly onGo: (cursor: number) => void;
  /** Stands below the lanes. */
  readonly children?: ReactNode;
}

export function Lanes({ run: { payments, mended }, end, onGo, children }: LanesProps) {
  return (
    <div className="cut-lanes" style={{ '--mended': `${(100 * mended.at) / end}%` }}>
      {payments.map((payment, client) => (
        <div key={payees[client]} className="cut-lane flex-line">
          <span>{cutWords.lane(payees[client] ?? 0)}</span>
          <p className="visually-hidden">{paymentWords(payment)}</p>
          <div className="cut-bars">
            {splitIntoParts(payment).map(({ state, from }, i, parts) => (
              <button
                key={state}
                type="button"
                className={`is-${state}`}
                style={{ flexGrow: (parts[i + 1]?.from.at ?? end) - from.at }}
                title={cutWords.part(state, from.at)}
                aria-label={cutWords.part(cutWords.states[state], from.at)}
                onClick={() => onGo(from.cursor)}
              >
                <span>{cutWords.states[state]}</span>
              </button>
            ))}
          </div>
        </div>
      ))}
      {children}
    </div>
  );
}

interface Part {
  readonly state: keyof typeof cutWords.states;
  readonly from: CutMoment;
}

function splitIntoParts({ answer, undone, tentative, dropped }: CutPayment): readonly Part[] {
  const parts: Part[] = [{ state: 'waits', from: { at: 0, cursor: 0 } }];
  if (tentative) parts.push({ state: 'tentative', from: tentative });
  if (dropped) parts.push({ state: 'dropped', from: dropped });
  if (answer !== null) parts.push({ state: answer.paid ? 'paid' : 'refused', from: answer });
  if (undone !== null) parts.push({ state: 'undone', from: undone });
  return parts;
}
