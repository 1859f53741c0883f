/**
 * What the rollup's pages ask the engine. A story executes 1,000 payments, which is too much for the page.
 */
import { call } from '../../session/open/call.ts';
import { playCases } from './game/cases.ts';
import { paymentCosts } from './service/costs.ts';
import { createTable } from './service/table.ts';

export const service = () => {
  const { moment, run } = createTable(1_000);
  return {
    moment: call({ full: moment, local: 'same' }),
    run: call({ full: run, local: 'same' }),
    cases: call({ full: playCases, local: 'same' }),
    paymentCosts: call({ full: paymentCosts, local: 'same' }),
  };
};
