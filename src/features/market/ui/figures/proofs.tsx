/**
 * What is owed, as the signed tree or as bars of one scale: in the ledger, in the certificate, and in the
 * proof that each trader gets.
 */

import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { type AskState, useAsk, useRunKey } from '../../../../app/store/hooks/use-ask.ts';
import { useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { furthestReplica } from '../../../../session/frames/furthest.ts';
import type { Proof, Proofs, Trader } from '../../model/picture.ts';
import { limits } from '../../service/limits.ts';
import { commandWords } from '../../text/commands.ts';
import { noMarket, proofWords as words } from '../../text/figures.ts';
import { roundUsd } from '../../text/market.ts';
import { marketCalls } from '../calls.ts';
import { useMarket } from '../panel/use-market.ts';
import { ProofTree } from '../tree/proof-tree.tsx';
import './figures.css';

type Parts = Proof['parts'];

function useProofs(): AskState<Proofs | null> {
  const frame = useUi((state) => state.frame);
  const run = useRunKey();
  // Only another state at some replica can lead to another certificate.
  const key = frame && `${run}|${frame.replicas.map(({ root }) => root).join()}`;
  return useAsk(key, (engine) => marketCalls(engine).proofs(frame?.cursor ?? 0));
}

/** The whole tree, with the proof of the first trader. Until a quorum signs, there are only balances. */
export function PathFigure(): ReactNode {
  const { value: proofs, loading } = useProofs();
  const markPart = useLabPart();
  if (proofs === null) return <TotalsFigure />;
  return (
    <div className="lent flex-column" aria-busy={loading}>
      <ProofTree proofs={proofs} traced={proofs.traders[0]} nameOf={words.account} markPart={markPart} />
    </div>
  );
}

export const ProofsFigure = (): ReactNode => <Figure hasChecks />;
export const TotalsFigure = (): ReactNode => <Figure hasChecks={false} />;

function Figure({ hasChecks }: { readonly hasChecks: boolean }): ReactNode {
  const frame = useUi((state) => state.frame);
  const { value: market, loading } = useMarket(frame && furthestReplica(frame), null);
  const asked = useProofs();
  const proofs = asked.value;
  if (market === null) return loading ? null : <p>{noMarket}</p>;
  const accounts = market.accounts.filter(({ account, cash }) => account !== 0 && cash > 0n);
  const truth = accounts.map(({ cash }) => ({ cash, isOwn: true }));
  const checked = hasChecks ? proofs?.traders : undefined;
  const bars = [truth, ...(checked?.map(({ parts }) => parts) ?? [])];
  const [maxAmount, looks] = [Math.max(...bars.map(lengthOf)), bars.flat().map(lookOf)];
  const owed = accounts.reduce((sum, { cash }) => sum + cash, 0n);
  return (
    <div className="lent flex-column" aria-busy={loading || asked.loading}>
      <Line id="true total" name={words.owed} parts={truth} maxAmount={maxAmount}>
        <b>{words.total(owed)}</b>
      </Line>
      {proofs === null ? (
        <Line id="signed total" name={words.none} parts={[]} maxAmount={maxAmount} />
      ) : (
        <SignedTotal proofs={proofs} owed={owed} maxAmount={maxAmount} />
      )}
      {proofs && hasChecks ? (
        <Checks traders={proofs.traders} hash={proofs.hash} maxAmount={maxAmount} />
      ) : (
        <Balances accounts={accounts} maxAmount={maxAmount} />
      )}
      <p className="lent-key">
        {['is-solid', 'is-sum', 'is-debt'].map(
          (look, at) =>
            looks.includes(look) && (
              <span key={look}>
                <i className={look} /> {words.key[at]}
              </span>
            ),
        )}
        {market.last?.refused === null && ['transfer', 'withdraw'].includes(market.last.row?.kind ?? '') && (
          <b className="lent-aside">{commandWords(market.last, market)}</b>
        )}
      </p>
    </div>
  );
}

/** Each balance stands below its place in the total. */
function Balances({
  accounts,
  maxAmount,
}: {
  readonly accounts: readonly Trader[];
  readonly maxAmount: number;
}) {
  return (
    <>
      <h2>{words.accounts}</h2>
      {accounts.slice(0, limits.proofs).map(({ account, cash }, at) => (
        <Line
          key={account}
          id={`account ${account}`}
          name={words.account(account)}
          parts={[{ cash, isOwn: true }]}
          maxAmount={maxAmount}
          from={lengthOf(accounts.slice(0, at))}
        />
      ))}
    </>
  );
}

interface SignedProps {
  readonly proofs: Proofs;
  readonly owed: bigint;
  readonly maxAmount: number;
}

function SignedTotal({ proofs: { signers, total, hash }, owed, maxAmount }: SignedProps): ReactNode {
  return (
    <Line
      id="signed total"
      name={words.signed(signers)}
      hidden={owed - total}
      parts={[{ cash: total, isOwn: false }]}
      maxAmount={maxAmount}
    >
      <span>
        {' '}
        <b className={total < owed ? 'is-false' : undefined}>{words.total(total)}</b>{' '}
        <small>{words.hash(hash)}</small>
      </span>
    </Line>
  );
}

function Checks({
  traders,
  hash,
  maxAmount,
}: Pick<Proofs, 'traders' | 'hash'> & { readonly maxAmount: number }): ReactNode {
  return (
    <>
      <h2>{words.shown}</h2>
      {traders.map(({ account, parts, hash: computed, accepts }) => (
        <Line
          key={account}
          id={`account ${account}`}
          name={words.account(account)}
          parts={parts}
          maxAmount={maxAmount}
        >
          <span className={accepts ? undefined : 'is-false'}>
            {accepts ? <Check /> : <X />} {words.verdict(accepts)}{' '}
            <small>
              {computed && computed !== hash ? words.mismatch(computed, hash) : words.hash(computed)}
            </small>
          </span>
        </Line>
      ))}
    </>
  );
}

interface LineProps {
  /** Its name in a lesson file. */
  readonly id: string;
  readonly name: string;
  readonly parts: Parts;
  /** The length of the longest bar. */
  readonly maxAmount: number;
  /** Where the bar begins. */
  readonly from?: number;
  /** What the bar lacks of the true total. */
  readonly hidden?: bigint;
  readonly children?: ReactNode;
}

function Line({ id, name, parts, maxAmount, from = 0, hidden = 0n, children }: LineProps) {
  const marks = useLabPart()(id);
  return (
    <p className="lent-line">
      <span {...marks}>{name}</span>
      <span className="lent-bar">
        <span style={{ width: `${(100 * from) / maxAmount}%` }} />
        {parts.map((part, at) => (
          <i
            // biome-ignore lint/suspicious/noArrayIndexKey: a part is known by its place
            key={at}
            className={lookOf(part)}
            style={{ width: `${(100 * lengthOf([part])) / maxAmount}%` }}
          >
            {roundUsd(part.cash)}
          </i>
        ))}
        {hidden > 0n && (
          <i className="is-gap" style={{ width: `${(100 * Number(hidden)) / maxAmount}%` }}>
            {words.hidden(hidden)}
          </i>
        )}
      </span>
      {children}
    </p>
  );
}

function lengthOf(parts: readonly { readonly cash: bigint }[]): number {
  return parts.reduce((sum, { cash }) => sum + Math.abs(Number(cash)), 0);
}

function lookOf({ cash, isOwn }: Parts[number]): string {
  return isOwn ? 'is-solid' : cash < 0n ? 'is-debt' : 'is-sum';
}
