/** What a payment costs with and without a rollup: measured in runs, beside the formula. */

import { Choice } from '../../../app/lab/choice.tsx';
import { Bar, Conclusion, Fold, LabCard, LabPage } from '../../../app/lab/lab-page.tsx';
import { replaceAddress } from '../../../app/routes/history.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { groupDigits } from '../../../core/text/names.ts';
import type { PaymentCost } from '../model/costs/costs.ts';
import { costWords as words } from '../text/compared.ts';
import { simulatedProof } from '../text/stories.ts';
import { rollupCalls } from './calls.ts';
import { entry } from './entry.tsx';
import { Links } from './links.tsx';
import { route, useChoice } from './route.ts';

const sizes = [10, 100, 1_000];
const efforts = ['messages', 'bytes', 'executions'] as const;
const columns = efforts.flatMap((effort) =>
  (['measured', 'formula'] as const).map((source) => ({ effort, source })),
);

export function Costs({ asked, replicas }: { readonly asked: string; readonly replicas: number }) {
  const size = useChoice(asked, sizes, 100);
  const hashWith = (choice: number, count: number): string =>
    route.hash({ part: 'costs', choice, replicas: count === 4 ? undefined : count });
  const { value, problem, loading } = useAsk(`${size}`, (engine) => rollupCalls(engine).paymentCosts(size));
  const costs = value ?? [];
  const shown = costs.filter((cost) => cost.replicas === replicas);
  const [direct, batched] = shown.map(({ measured }) => measured);
  const saves = direct && batched && (
    <>
      <b>{words.saves(direct.messages / batched.messages)}</b>, {words.sends(batched.bytes / direct.bytes)}
    </>
  );
  return (
    <LabPage
      entry={{ ...entry, title: words.title }}
      link={<Links here="costs" />}
      conclusion={
        <Conclusion says={problem ?? (loading ? words.running : saves)} isBusy={loading}>
          <p>{words.because}</p>
        </Conclusion>
      }
      details={<Details costs={costs} />}
    >
      <div className="rlp-setting">
        <Choice
          label={words.batch}
          value={size}
          options={sizes}
          textOf={groupDigits}
          onChange={(choice) => location.assign(hashWith(choice, replicas))}
        />
      </div>
      <Bars costs={loading ? [] : shown} />
      <div className="rlp-setting">
        <Choice
          label={words.replicas}
          value={replicas}
          options={costs.map((cost) => cost.replicas)}
          onChange={(count) => replaceAddress(hashWith(size, count))}
        />
      </div>
    </LabPage>
  );
}

function Bars({ costs }: { readonly costs: readonly PaymentCost[] }) {
  return (
    <>
      {efforts.map((effort) => (
        <LabCard key={effort} title={words.efforts[effort]} className="rlp-measure">
          {costs.map(({ mode, measured }) => (
            <Bar
              key={mode}
              name={words.modes[mode]}
              value={measured[effort]}
              text={amountText(measured, effort)}
              among={costs.map((cost) => cost.measured[effort])}
            />
          ))}
        </LabCard>
      ))}
    </>
  );
}

function amountText(amounts: PaymentCost['measured'], effort: (typeof efforts)[number]): string {
  return amounts[effort].toLocaleString('en', { maximumFractionDigits: effort === 'bytes' ? 0 : 3 });
}

function Details({ costs }: { readonly costs: readonly PaymentCost[] }) {
  return (
    <Fold title={words.table}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table */}
      <section className="table-scroll" aria-label={words.table} tabIndex={0}>
        <Table costs={costs} />
      </section>
      <p>
        {words.says} {words.lesson}
      </p>
      {costs[0] && <p>{words.method(costs[0].protocol)}</p>}
      <p>{simulatedProof}</p>
    </Fold>
  );
}

function Table({ costs }: { readonly costs: readonly PaymentCost[] }) {
  return (
    <table className="table large">
      <thead>
        <tr>
          <th rowSpan={2}>{words.replicas}</th>
          <th rowSpan={2}>{words.where}</th>
          {efforts.map((effort) => (
            <th key={effort} colSpan={2}>
              {words.efforts[effort]}
            </th>
          ))}
        </tr>
        <tr>
          {columns.map(({ effort, source }) => (
            <th key={effort + source}>{words.sources[source]}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {costs.map((cost) => (
          <tr key={cost.replicas + cost.mode}>
            <td>{cost.replicas}</td>
            <td>{words.modes[cost.mode]}</td>
            {columns.map(({ effort, source }) => (
              <td key={effort + source}>{amountText(cost[source], effort)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
