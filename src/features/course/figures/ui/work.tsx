/** The figure Work: a vote by names, a block to mine, or a race in which names and blocks are compared. */
import { Check, Monitor, MoveLeft, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { formatCount, shortDigest } from '../../../../core/text/names.ts';
import type { FigureValues } from '../../script/model/figures/settings.ts';
import {
  extendChain,
  HONEST_MINERS,
  isValid,
  mineChain,
  type WorkBlock,
} from '../../script/model/figures/work.ts';
import './work.css';

export function Work({
  values: { names, nonce, blocks },
}: {
  readonly values: FigureValues<'work'>;
}): ReactNode {
  if (nonce > 0) return <Puzzle nonce={nonce} />;
  return (
    <div className="fig-work">
      <ul className="work-computers">
        {[...Array(HONEST_MINERS).keys()].map((at) => (
          <Computer key={at} owner="Honest" names={1} isYours={false} />
        ))}
        <Computer owner="You" names={names} isYours />
      </ul>
      {blocks > 0 ? <Race names={names} blocks={blocks} /> : <Vote names={names} />}
    </div>
  );
}

interface ComputerProps {
  readonly owner: string;
  readonly names: number;
  readonly isYours: boolean;
}

function Computer({ owner, names, isYours }: ComputerProps): ReactNode {
  return (
    <li data-yours={isYours}>
      <span className="work-names" aria-hidden="true">
        {[...Array(names).keys()].map((at) => (
          <i key={at} />
        ))}
      </span>
      <Monitor size="2.2em" strokeWidth={1.5} />
      <span>
        <b>{owner}</b> <br /> {formatCount(names, 'name')}
      </span>
    </li>
  );
}

function Vote({ names }: { readonly names: number }): ReactNode {
  const winner = names > HONEST_MINERS ? 'Susan is paid, and Tom gets nothing.' : 'Tom is paid.';
  return (
    <>
      <Shares title="Votes" honest={HONEST_MINERS} yours={names} labels={['for Tom', 'for Susan']} />
      <p className="work-outcome">{names === HONEST_MINERS ? 'The vote is tied.' : winner}</p>
    </>
  );
}

function Race({ names, blocks }: Pick<FigureValues<'work'>, 'names' | 'blocks'>): ReactNode {
  const chain = mineChain(blocks, names);
  const yours = chain.filter(({ isYours }) => isYours).length;
  return (
    <>
      <Shares title="Names" honest={HONEST_MINERS} yours={names} labels={['honest', 'yours']} />
      <Shares title="Blocks" honest={blocks - yours} yours={yours} labels={['honest', 'yours']} />
      <ol className="work-chain mono" aria-label="The hashes of the chain">
        {chain.map(({ hash, isYours }) => (
          <li key={hash} data-yours={isYours}>
            {hash.slice(0, 3)}
          </li>
        ))}
      </ol>
    </>
  );
}

interface SharesProps {
  readonly title: string;
  readonly honest: number;
  readonly yours: number;
  readonly labels: readonly [honest: string, yours: string];
}

/** A bar with a mark at one half. */
function Shares({ title, honest, yours, labels }: SharesProps): ReactNode {
  return (
    <p className="work-shares">
      <b>{title}</b>
      <span>
        <span data-yours={false} style={{ flexGrow: honest }}>
          {honest} {labels[0]}
        </span>
        <span data-yours style={{ flexGrow: yours }}>
          {yours} {labels[1]}
        </span>
      </span>
    </p>
  );
}

function Puzzle({ nonce }: { readonly nonce: number }): ReactNode {
  const { chain, own } = extendChain(nonce);
  const Icon = isValid(own) ? Check : X;
  return (
    <div className="fig-work">
      <ol className="work-blocks">
        {chain.map((block, at) => (
          <Block key={block.hash} block={{ ...block, isYours: false }} title={`Block ${at + 1}`} />
        ))}
        <Block block={own} title="Your block" />
      </ol>
      <p className="work-outcome">
        <Icon size="1em" strokeWidth={3} />{' '}
        {isValid(own)
          ? 'The hash begins with 0, so your block joins the chain.'
          : 'The hash must begin with 0.'}
      </p>
    </div>
  );
}

function Block({ block, title }: { readonly block: WorkBlock; readonly title: string }): ReactNode {
  const { previous, nonce, hash, isYours } = block;
  return (
    <li data-yours={isYours} data-valid={isValid(block)}>
      {previous && <MoveLeft />}
      <b>{title}</b>
      <span>{isYours ? 'Alice pays Susan' : 'Other payments'}</span>
      <span>
        {previous ? (
          <>
            After <code>{shortDigest(previous)}</code>
          </>
        ) : (
          'First block'
        )}
      </span>
      <span>Number {nonce}</span>
      <span className="work-hash">
        Hash{' '}
        <code>
          <b>{hash[0]}</b>
          {shortDigest(hash).slice(1)}
        </code>
      </span>
    </li>
  );
}
