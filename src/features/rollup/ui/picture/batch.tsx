/**
 * The payments fold into one root, which lands on each replica. A false root is orange.
 */
import { ArrowLeft, ArrowRight, Server, UserRound } from 'lucide-react';
import type { ReactNode } from 'react';
import { LabCard } from '../../../../app/lab/lab-page.tsx';
import { useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { dollarWords } from '../../../../core/text/dollars.ts';
import { endpointName } from '../../../../core/text/names.ts';
import type { BatchContent, ReplicaRoots, Scene } from '../../game/scene.ts';
import { partyNames, pictureWords as words } from '../../text/picture.ts';

interface BatchProps {
  readonly scene: Scene;
  readonly replicas: readonly ReplicaRoots[];
}

export function Batch({ scene, replicas }: BatchProps): ReactNode {
  const { content, batch, searches } = scene;
  const part = useLabPart();
  const checked = searches[0]?.high.watcher;
  const colour = !checked ? 'none' : checked === content?.root ? 'valueA' : 'valueB';
  const isCancelled = batch === 'taken back';
  const Root = isCancelled ? 's' : 'span';
  const centres = replicas.map((_, at) => (100 * at + 50) / replicas.length);
  const links = centres.map((x) => `M50 0C50 8 ${x} 0 ${x} 10`);
  return (
    <LabCard
      title={words.batch}
      note={content ? words.payments(content.payments) : words.noBatch}
      className="rlp-batch"
    >
      <div className="rlp-flow flex-fill flex-column" data-colour={colour} key={content?.root}>
        <div className="rlp-payments">
          {content ? <Samples {...content} /> : <Users />}
          {content && <Squares {...scene} content={content} />}
        </div>
        <i className="rlp-funnel" />
        <Root className="rlp-root">
          {words.root(colour === 'valueB')} <code>{content?.root.slice(0, 4)}</code>
        </Root>
        <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
          <path
            d={links.join('')}
            vectorEffect="non-scaling-stroke"
            strokeDasharray={batch === 'none' || isCancelled ? '2 5' : undefined}
          />
        </svg>
        <ul className="rlp-replicas" {...part('the main ledger')}>
          {replicas.map(({ id, root, hash }, at) => (
            <li key={id} data-colour={root === content?.root ? colour : root ? 'valueA' : 'none'}>
              <p data-down={hash === null}>
                <b translate="no">{endpointName(id)}</b>{' '}
                <code
                  key={root}
                  title={hash ? `${words.hash} ${hash.slice(0, 4)}` : undefined}
                  style={root === content?.root ? { '--from': 0.5 - (at + 0.5) / replicas.length } : {}}
                >
                  {root?.slice(0, 4)}
                </code>
              </p>
              {hash === null && <span className="hint">{words.down}</span>}
            </li>
          ))}
        </ul>
        <p className="small-text">{isCancelled ? words.restored : words.ledger}</p>
      </div>
    </LabCard>
  );
}

/** Until there is a batch, the picture shows who sends payments to whom. */
function Users(): ReactNode {
  const part = useLabPart();
  const party = (Icon: typeof Server, name: string, partName = name): ReactNode => (
    <p {...part(partName)}>
      <Icon size="3em" strokeWidth={1.25} /> <br /> {name}
    </p>
  );
  return (
    <>
      {party(UserRound, partyNames.alice)}
      <ArrowRight />
      {party(Server, partyNames.sequencer, 'the sequencer')}
      <ArrowLeft />
      {party(UserRound, partyNames.bob)}
    </>
  );
}

function Samples({ samples }: BatchContent): ReactNode {
  if (samples === null) return <p className="muted">{words.hidden}</p>;
  return (
    <ul className="small-text">
      {samples
        .filter((step) => step.kind === 'payment')
        .map(({ from, to, amount, isSigned }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two payments may be equal
          <li key={at} data-colour={isSigned ? 'valueA' : 'valueB'}>
            {partyNames[from]} → {partyNames[to]} <b>{dollarWords(amount)}</b>
            {!isSigned && `, ${words.unsigned}`}
          </li>
        ))}
    </ul>
  );
}

/** There is one square for each payment, and those in dispute are orange. */
function Squares({ content, searches }: Scene & { readonly content: BatchContent }): ReactNode {
  const { payments, samples } = content;
  const search = searches.at(-1);
  const columns = Math.min(payments, payments > 200 ? 40 : 10);
  const squares = Array.from(
    { length: payments },
    (_, at) => `M${at % columns} ${Math.floor(at / columns)}h.75v.75h-.75z`,
  );
  return (
    <svg
      className="rlp-squares"
      viewBox={`0 0 ${columns} ${Math.ceil(payments / columns)}`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <g data-colour={samples ? 'valueA' : 'none'} fillOpacity="0.35">
        <path d={squares.join('')} />
        <path d={squares.join('')} className="rlp-folding" />
      </g>
      {search?.isOn && (
        <path
          d={squares.slice(search.low.step, search.high.step).join('')}
          data-colour="valueB"
          strokeWidth={search.last ? columns / 60 : 0}
        />
      )}
    </svg>
  );
}
