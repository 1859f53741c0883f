/** A contract that depends on what people do: its amounts, and a table of everything that can happen. */

import { useState } from 'react';
import { Conclusion } from '../../../../app/lab/lab-page.tsx';
import { replaceAddress } from '../../../../app/routes/history.ts';
import { useRoute } from '../../../../app/routes/use-route.ts';
import { NumberField } from '../../../../app/widgets/fields/number-field.tsx';
import { TableHead } from '../../../../app/widgets/table-head.tsx';
import { checkTerm } from '../../model/contracts/bounds.ts';
import { oracle } from '../../model/contracts/debts.ts';
import { type ContractEnding, type ContractTurn, endingsOf } from '../../model/contracts/endings.ts';
import type { Action, ContractBalance } from '../../model/contracts/escrow.ts';
import { evaluate } from '../../model/contracts/expression.ts';
import { dollar } from '../../model/contracts/payoff.ts';
import { answers } from '../../model/contracts/processes.ts';
import {
  type ContractEvent,
  dealStory,
  flawWords,
  gainWords,
  happeningWords,
  unpaidWords,
} from '../../text/contracts.ts';
import { ContractFrame } from './contract-frame.tsx';
import { amountOf, type Deal, hashOfDeal } from './deals.ts';
import { route } from './route.ts';
import { scenarioOf } from './sending.ts';
import { waysToWrite } from './typed-amounts.ts';

interface DealViewProps {
  readonly deal: Deal;
  /** The amounts in the address. */
  readonly typed: readonly string[];
}

function problemWith(found: string): string {
  return flawWords({ rule: 'amount', expected: 0n, found, ways: waysToWrite(found, 'dollars') });
}

/** What bitcoin costs unless the contract waits for a lower price. */
const price = 60_000_000_000n;
const you = ['buyer', 'borrower'];
const others = ['seller', 'lender'];

export function DealView({ deal, ...given }: DealViewProps) {
  const [typed, setTyped] = useState(given.typed);
  const chosen = useRoute(route).value.outcome - 1;
  const amounts = typed.map(amountOf);
  const isValid = amounts.every((amount) => amount !== null);
  const term = isValid ? deal.termOf(amounts) : null;
  const endings = term !== null && checkTerm(term, 0n) === null ? endingsOf(term, price) : [];
  const ending = endings[chosen] ?? endings[0];
  const change = (changed: readonly string[]) => {
    setTyped(changed);
    replaceAddress(hashOfDeal(deal, changed, chosen));
  };
  const choose = (index: number): void => replaceAddress(hashOfDeal(deal, typed, index));
  const isUsual = deal.fields.every(({ usual }, index) => typed[index] === usual);
  const story = ending ? turnsOf(ending, deal).join(' ') : '';
  return (
    <ContractFrame
      id={deal.id}
      says={isUsual ? deal.says : undefined}
      terms={<Terms deal={deal} typed={typed} onChange={change} />}
      termsKey={JSON.stringify(typed)}
      figure={{ title: 'Possible outcomes', note: 'Choose the one that you want to run.' }}
      scenario={
        term && ending ? () => scenarioOf({ term, ending, price }, dealStory(deal.other, story)) : null
      }
      conclusion={
        <Conclusion
          says={
            ending && isValid ? resultOf(ending, deal, amounts) : 'Please correct the marked field first.'
          }
        >
          <p>{story}</p>
        </Conclusion>
      }
    >
      <Endings deal={deal} endings={endings} chosen={ending} onChoose={choose} />
    </ContractFrame>
  );
}

function Terms({
  deal,
  typed,
  onChange,
}: DealViewProps & { readonly onChange: (typed: readonly string[]) => void }) {
  return (
    <>
      <div className="inset">
        {deal.fields.map(({ before, after }, index) => (
          <NumberField
            key={before}
            label={before}
            unit={after}
            width={84}
            value={typed[index] ?? ''}
            problem={amountOf(typed[index] ?? '') === null ? problemWith(typed[index] ?? '') : null}
            onChange={(text) => onChange(typed.with(index, text))}
          />
        ))}
      </div>
      <p className="muted">{deal.rest}</p>
    </>
  );
}

interface EndingsProps {
  readonly deal: Deal;
  readonly endings: readonly ContractEnding[];
  readonly chosen: ContractEnding | undefined;
  readonly onChoose: (index: number) => void;
}

function Endings({ deal, endings, chosen, onChoose }: EndingsProps) {
  return (
    <div className="ctr-endings table-scroll flex-fill">
      <table className="table large">
        <TableHead names={['What can happen', 'You gain', `${deal.other} gains`]} />
        <tbody>
          {endings.map((ending, index) => {
            const turns = turnsOf(ending, deal);
            return (
              <tr key={turns.join()}>
                <th scope="row">
                  <label className="check">
                    <input
                      type="radio"
                      name="ending"
                      checked={ending === chosen}
                      onChange={() => onChoose(index)}
                    />
                    <span>
                      {turns.slice(0, -1).join(' ')} <strong>{turns.at(-1)}</strong>
                    </span>
                  </label>
                </th>
                <td>{gainWords(gainsOf(ending, you))}</td>
                <td>{gainWords(gainsOf(ending, others))}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

function resultOf(ending: ContractEnding, deal: Deal, amounts: readonly bigint[]): string {
  if (ending.gains.length === 0) return 'Nobody gains or loses anything.';
  const result = `Your balance changes by ${gainWords(gainsOf(ending, you))}.`;
  const fall = ending.turns.map(happeningOf).find((happening) => happening.did === 'fall');
  const amount = deal.unpaidOf?.(amounts, ending, fall?.price ?? price) ?? 0n;
  return amount === 0n ? result : `${result} ${unpaidWords([{ from: 'borrower', asset: dollar, amount }])}`;
}

function turnsOf({ turns }: ContractEnding, { other }: Deal): readonly string[] {
  return turns.map((turn) => happeningWords(happeningOf(turn), other));
}

function gainsOf({ gains }: ContractEnding, parties: readonly string[]): readonly ContractBalance[] {
  return gains.filter(({ party }) => parties.includes(party));
}

/** What happens in one turn of a contract, as data for a sentence. */
function happeningOf({ input, awaited }: ContractTurn): ContractEvent {
  if (input === null) return silenceOf(awaited[0]);
  if (input.kind === 'deposit') return { did: 'pay', ...input };
  if (input.kind === 'notify') return { did: 'nothing', by: '' };
  const { by, name, number } = input;
  if (by === oracle) return { did: 'fall', price: number };
  const found = answers.find((candidate) => candidate.name === name && candidate.number === number);
  const answer = found?.answer ?? 'nothing';
  return { did: answer === 'pay' ? 'pay-seller' : answer, by };
}

function silenceOf(action: Action | undefined): ContractEvent {
  if (action?.kind === 'deposit')
    return { did: 'not-pay', ...action, amount: evaluate(action.amount, () => 0n) };
  return { did: 'nothing', by: action?.kind === 'choice' ? action.by : '' };
}
