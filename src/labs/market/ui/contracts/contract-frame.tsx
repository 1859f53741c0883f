/** What every contract's page has: the choice of a contract, its terms beside the figure, and "Send it". */
import { type ReactNode, useState } from 'react';
import { Choice } from '../../../../app/lab/choice.tsx';
import { LabPage } from '../../../../app/lab/lab-page.tsx';
import type { ScenarioSource } from '../../../../core/scenario/schema.ts';
import { ContractRun } from './contract-run.tsx';
import { deals } from './deals.ts';
import { readyMade } from './ready-made.ts';
import { route } from './route.ts';
import './contracts.css';

interface ContractFrameProps {
  /** The ready-made contract that it still is; null for one that was changed. */
  readonly id: string | null;
  /** The fields that change the contract. */
  readonly terms: ReactNode;
  /** The terms are open from the start. */
  readonly isEdited: boolean;
  /** Makes the run of the contract, or says why it has none. Null while a field is wrong. */
  readonly scenario: (() => ScenarioSource | string) | null;
  readonly conclusion: ReactNode;
  readonly details?: ReactNode;
  readonly children: ReactNode;
}

const offered = [...readyMade, ...deals];
const ownSays = 'A contract pays what its terms say, whatever its sides want later.';

export function ContractFrame({ id, terms, isEdited, scenario, children, ...parts }: ContractFrameProps) {
  const [showsTerms, setShowsTerms] = useState(isEdited);
  const [sent, setSent] = useState<ScenarioSource | string | null>(null);
  const run = typeof sent === 'object' ? sent : null;
  const find = (wanted: string | null) => offered.find((one) => one.id === wanted);
  const choose = (name: string) => {
    setSent(null);
    location.assign(route.hash({ name }));
  };
  const toggleTerms = () => {
    setSent(null);
    setShowsTerms(run !== null || !showsTerms);
  };
  const controls = (
    <>
      <Choice
        label="Contract"
        value={id ?? ''}
        options={offered.map((one) => one.id)}
        textOf={(one) => find(one)?.name ?? 'Your own'}
        onChange={choose}
      />
      <div className="ctr-buttons">
        <button
          type="button"
          className="button large"
          aria-expanded={showsTerms && !run}
          onClick={toggleTerms}
        >
          {showsTerms && !run ? 'Hide the terms' : 'Change the terms'}
        </button>
        <button
          type="button"
          className={run ? 'button large' : 'button large primary'}
          disabled={scenario === null}
          onClick={() => setSent(run ? null : (scenario?.() ?? null))}
        >
          {run ? 'Close the run' : 'Send it'}
        </button>
      </div>
      {typeof sent === 'string' && (
        <p className="problem" role="alert">
          {sent}
        </p>
      )}
    </>
  );
  const entry = { name: 'Contracts', title: 'What does this contract pay?', says: find(id)?.says ?? ownSays };
  return (
    <LabPage entry={entry} link={<a href="#/market">To the market</a>} controls={controls} {...parts}>
      {run ? (
        <ContractRun scenario={run} />
      ) : (
        <div className="ctr-figure">
          {showsTerms && terms}
          {children}
        </div>
      )}
    </LabPage>
  );
}
