/** A row for each replica: its price of the first option, whether that was traded, its log and its hash. */

import { Bug, Power } from 'lucide-react';
import type { ReactNode } from 'react';
import { useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { endpointName, shortDigest } from '../../../../core/text/names.ts';
import type { ReplicaFrame } from '../../../../session/frames/frame.ts';
import { priceWords as words } from '../../text/figures.ts';
import { useMarket } from '../panel/use-market.ts';
import { ReplicaCard, type Standing } from '../parts/replica-card.tsx';
import './figures.css';

/** This many slots are drawn: the newest ones. */
const SLOTS = 12;
const BUG: Standing = { name: words.bug, icon: Bug, look: 'is-odd' };
const DOWN: Standing = { name: words.down, icon: Power };

export function PricesFigure() {
  const replicas = useUi((state) => state.frame?.replicas) ?? [];
  const quorum = useUi(({ frame }) => (frame?.viewer === undefined ? frame?.faulty.quorum : undefined));
  const newest = Math.max(SLOTS, ...replicas.map(({ glyph }) => glyph?.executedSlot ?? 0));
  const slots = Array.from({ length: SLOTS }, (_, at) => newest - SLOTS + 1 + at);
  return (
    <div className="lent flex-column">
      <ul className="lent-prices flex-column" aria-label={words.title}>
        {replicas.map((replica) => (
          <Replica key={replica.id} replica={replica} slots={slots} />
        ))}
      </ul>
      <p className="lent-key">
        <span>
          <i className="is-executed" /> {words.key[0]}
        </span>
        <span>
          <i className="is-solid" /> {words.key[1]}
        </span>
      </p>
      {quorum !== undefined && <EqualHashes replicas={replicas} quorum={quorum} />}
    </div>
  );
}

function Replica({ replica, slots }: { readonly replica: ReplicaFrame; readonly slots: readonly number[] }) {
  const { id, glyph, root, status } = replica;
  const { value: market } = useMarket(id, null);
  const bugs = useUi((state) => state.info?.applicationBugs);
  const hasBug = market !== null && bugs?.some(({ replicas }) => replicas.includes(id));
  const part = useLabPart();
  const [option] = market?.series ?? [];
  const { executedSlot = 0, stableSlot = 0 } = glyph ?? {};
  const isRefused =
    option?.open === 0n && market?.last?.row?.kind === 'trade' && market.last.refused !== null;
  const look = (slot: number) => (slot > executedSlot ? '' : slot > stableSlot ? 'is-executed' : 'is-solid');
  const standing = status === 'crashed' ? DOWN : hasBug ? BUG : null;
  return (
    <ReplicaCard replica={id} root={root} standing={standing} {...part(endpointName(id))}>
      <p>
        {option?.price && (
          <>
            <span className="lent-aside">{words.price}</span> <b>{words.exact(option.price)}</b>
          </>
        )}
      </p>
      <p className={option?.open ? 'lent-box is-made' : 'lent-box'}>
        {isRefused ? words.refused : option && words.sold(option.open * (option.price ?? 0n))}
      </p>
      <span className="lent-log" role="img" aria-label={words.slots(executedSlot, stableSlot)}>
        {slots.map((slot) => (
          <i key={slot} className={look(slot)}>
            <span className="lent-aside">{slot}</span>
          </i>
        ))}
      </span>
    </ReplicaCard>
  );
}

interface EqualHashesProps {
  readonly replicas: readonly ReplicaFrame[];
  readonly quorum: number;
}

/** The replicas that have each state hash, with an empty seat for each one that a quorum lacks. */
function EqualHashes({ replicas, quorum }: EqualHashesProps): ReactNode {
  // The count would answer a question about the next checkpoint.
  const isAsking = useUi((state) => state.isAsking);
  const roots = [...new Set(replicas.flatMap(({ root }) => root ?? []))];
  return (
    <ul className="lent-hashes" style={{ visibility: isAsking ? 'hidden' : undefined }}>
      {roots.map((root) => {
        const names = replicas.filter((replica) => replica.root === root).map(({ id }) => endpointName(id));
        const seats = [...Array(Math.max(quorum, names.length)).keys()];
        return (
          <li key={root} className="flex-line">
            <code>{shortDigest(root)}</code>
            {seats.map((seat) => (
              <i key={seat} className={seat < names.length ? 'is-solid' : undefined}>
                {names[seat]}
              </i>
            ))}
            <b>{words.equal(names.length, quorum)}</b>
          </li>
        );
      })}
    </ul>
  );
}
