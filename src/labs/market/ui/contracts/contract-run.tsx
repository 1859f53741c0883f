/** A contract on the ledger of four replicas: its money moves between the parties, command by command. */
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { btc, usd } from '../../../../core/kernel/assets.ts';
import type { ScenarioSource } from '../../../../core/scenario/schema.ts';
import type { Market } from '../../model/picture.ts';
import { heldWords, holdingWords, roleName } from '../../text/contracts.ts';
import { marketCalls } from '../calls.ts';
import { LedgerPlayer } from '../lab/ledger-player.tsx';

export function ContractRun({ scenario }: { readonly scenario: ScenarioSource }) {
  const key = JSON.stringify(scenario);
  const { value: run, problem, loading } = useAsk(key, (engine) => marketCalls(engine).played(scenario));
  if (problem !== null) return <p className="problem">{problem}</p>;
  if (run === null || loading) return <p className="panel-wait">The replicas order the contract …</p>;
  return (
    <LedgerPlayer key={key} run={run}>
      {(market) => <Parties market={market} />}
    </LedgerPlayer>
  );
}

/** The contract stands between the first two parties. */
function Parties({ market: { contracts, accounts } }: { readonly market: Market }) {
  const [contract] = contracts;
  if (contract === undefined) return null;
  const boxes = contract.parties
    .toSorted((a, b) => a.account - b.account)
    .map(({ party, account }) => {
      const { cash = 0n, bitcoins = 0n } = accounts.find((one) => one.account === account) ?? {};
      return (
        <li key={party}>
          <strong>{roleName(party, account)}</strong>
          <b>
            {holdingWords([
              { asset: usd.number, amount: cash },
              { asset: btc.number, amount: bitcoins },
            ])}
          </b>
        </li>
      );
    });
  return (
    <div className="parties">
      <ul>
        {boxes[0]}
        <li className="is-contract">
          <strong>Contract {contract.code}</strong>
          <b>{holdingWords(contract.held)}</b>
        </li>
        {boxes.slice(1)}
      </ul>
      <p>{heldWords(contract)}</p>
    </div>
  );
}
