/** The list of values that each honest general ends with, and the plan that it takes from that list. */
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { useUi } from '../../../app/store/hooks/use-store.ts';
import { featureCalls } from '../../../engine/feature-calls.ts';
import type { Vector } from '../model/vectors.ts';
import type { service } from '../service.ts';
import { orderColour } from './army.tsx';
import './vectors.css';

export function VectorsFigure() {
  const session = useUi((state) => state.info && JSON.stringify(state.info.session));
  const { value, problem, loading } = useAsk(session, (engine) =>
    featureCalls<typeof service>(engine, 'worlds').vectors(),
  );
  if (problem !== null) return <p role="alert">{problem}.</p>;
  return value === null || loading ? <div aria-busy /> : <Vectors vectors={value} />;
}

function Vectors({ vectors }: { readonly vectors: readonly Vector[] }) {
  const senders = [...(vectors[0]?.entries.keys() ?? [])];
  const isLiar = (sender: number): boolean => vectors.every(({ general }) => general !== sender);
  return (
    <div className="vectors flex-fill" data-figure="Vectors">
      <table>
        <thead>
          <tr>
            <td />
            {senders.map((sender) => (
              <th key={sender} scope="col">
                From R{sender}
                {isLiar(sender) && <small>the liar</small>}
              </th>
            ))}
            <th scope="col">
              Plan<small>a tie retreats</small>
            </th>
          </tr>
        </thead>
        <tbody>
          {vectors.map(({ general, entries, outvoted, plan }) => (
            <tr key={general}>
              <th scope="row">R{general}’s list</th>
              {senders.map((sender) => (
                <Order key={sender} order={entries[sender] ?? ''} outvoted={outvoted[sender]} />
              ))}
              <Order order={plan} />
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <td />
            {senders.map((sender) => (
              <Comparison key={sender} orders={vectors.map(({ entries }) => entries[sender])} />
            ))}
            <Comparison orders={vectors.map(({ plan }) => plan)} />
          </tr>
        </tfoot>
      </table>
    </div>
  );
}

interface OrderProps {
  readonly order: string;
  readonly outvoted?: string | null | undefined;
}

function Order({ order, outvoted }: OrderProps) {
  return (
    <td data-colour={orderColour(order)}>
      {order}
      {outvoted && (
        <small>
          <s>{outvoted}</s> <br />
          outvoted
        </small>
      )}
    </td>
  );
}

function Comparison({ orders }: { readonly orders: readonly (string | undefined)[] }) {
  return new Set(orders).size > 1 ? <td className="is-broken">≠ differs</td> : <td>= same</td>;
}
