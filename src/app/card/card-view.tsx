/** Draws the card of a message. It is plain text and lists, so a screen reader gets all of it. */
import { Check, X } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { renumberAfter } from '../../core/text/display-names.ts';
import { markKey } from '../../session/frames/step-focus.ts';
import type {
  Card,
  CardLine,
  CardPart,
  CardRow,
  CardSigner,
  CardVerdict,
} from '../../session/inspection/card/card.ts';
import { rowWords } from '../../session/inspection/text/card-rows.ts';
import { endpointName, formatCount } from '../format/names.ts';
import { MessageMark } from '../parts/message-mark.tsx';
import { ValueChip } from '../parts/value-chip.tsx';
import { type AskState, useAsk, useRunKey } from '../store/hooks/use-ask.ts';
import { useFocus, useMarks } from '../store/hooks/use-focus.ts';
import { useCursor, useUi } from '../store/hooks/use-store.ts';
import { withKeys } from '../widgets/keyed.ts';
import { useNamed, useNames } from '../widgets/names.ts';
import { markDifferences } from './differences.ts';
import './card.css';

/** Of more replicas than this in one row, the others are counted. */
const MAX_REPLICAS = 16;

interface CardViewProps {
  readonly card: Card;
  /** Stands at the end of the head. */
  readonly children?: ReactNode;
}

export function CardView({ card, children }: CardViewProps) {
  const named = useNamed();
  const { type, from, to, view, signer, lines, compared, lie, verdict, omitted } = card;
  const [sender, receiver] = [endpointName(from), endpointName(to)];
  const facts = [`from ${sender} to ${receiver}`, view, signatureWords(signer)];
  return (
    <article
      className="message-card"
      aria-label={named(`${type} from ${sender} to ${receiver}`)}
      data-lie={lie}
    >
      <header>
        <MessageMark type={type} />
        <h2>{type}</h2>
        <p>{named(facts.filter(Boolean).join(' · '))}</p>
        {children}
      </header>
      {lie === 'invented' && (
        <p className="card-lie">This is a lie. An honest {named(sender)} would not have sent it.</p>
      )}
      {lie === 'altered' && !lines.some(({ honest }) => honest) && (
        <p className="card-lie">This is a lie. An honest {named(sender)} would have sent something else.</p>
      )}
      <Lines lines={card.hidesVerdict ? lines : markDifferences(lines)} sender={sender} />
      {compared.length > 0 && <Lines lines={compared} sender={sender} />}
      {omitted.length > 0 && <p className="card-omitted">{named(omitted.join(' '))}</p>}
      {verdict && <Verdict verdict={verdict} receiver={receiver} />}
    </article>
  );
}

function signatureWords(signer: CardSigner | null): string | null {
  if (signer === null) return null;
  const name = endpointName(signer.id);
  if (signer.isForged) return `the signature of ${name} is forged`;
  return `signed by ${name}`;
}

function Lines({ lines, sender }: { readonly lines: readonly CardLine[]; readonly sender: string }) {
  return (
    <dl>
      {withKeys(lines, ({ label }) => label).map(({ key, item: { label, rows, more, honest } }) => (
        <Fragment key={key}>
          <Line label={label} rows={rows} more={more} isFalse={honest && !rows.some((row) => row.isFalse)} />
          {honest && <Line label={`An honest ${sender} would send`} rows={honest} isHonest />}
        </Fragment>
      ))}
    </dl>
  );
}

interface LineProps {
  readonly label: string;
  readonly rows: readonly CardRow[];
  readonly more?: number | undefined;
  /** The line is false as a whole, because something is missing in it. */
  readonly isFalse?: boolean | undefined;
  readonly isHonest?: boolean;
}

function Line({ label, rows, more, isFalse, isHonest }: LineProps) {
  const named = useNamed();
  const isList = rows.some(({ signers }) => signers.length > 0);
  return (
    <div className={`card-line${isList ? ' is-list' : ''}${isHonest ? ' is-honest' : ''}`}>
      <dt>
        {named(label)} {isFalse && <strong className="card-tag">incomplete</strong>}
      </dt>
      <dd>
        <ul>
          {withKeys(rows, (row) => JSON.stringify(row)).map(({ key, item }) => (
            <Row key={key} label={label} row={item} />
          ))}
          {rows.length === 0 && <li>nothing</li>}
        </ul>
        {more && <p className="card-omitted">{formatCount(more, 'more row')} left out</p>}
      </dd>
    </div>
  );
}

function Row({ label, row }: { readonly label: string; readonly row: CardRow }) {
  const { signers, parts, isFalse } = row;
  const [key, mark] = [markKey.row(rowWords(label, row)), useMarks()];
  // Unless a step names rows, pointing at one means the whole card.
  const isMark = useFocus()?.marks[key] !== undefined;
  return (
    <li className={isFalse && 'is-false'} {...(isMark && mark(key))}>
      {signers.length > 0 && <Replicas replicas={signers} />}{' '}
      <span className="card-words">
        {withKeys(parts, ({ kind }) => kind).map(({ key, item }, index) => {
          const Wrapper = row.differing?.includes(index) ? 'mark' : Fragment;
          return (
            <Wrapper key={key}>
              <Part part={item} label={label} isBrief={signers.length > 0} />
            </Wrapper>
          );
        })}
      </span>{' '}
      {isFalse && <strong className="card-tag">false</strong>}
    </li>
  );
}

interface PartProps {
  readonly part: CardPart;
  /** The label of its line, which may be the noun of a bare number. */
  readonly label: string;
  readonly isBrief: boolean;
}

function Part({ part, label, isBrief }: PartProps) {
  const named = useNamed();
  const names = useNames();
  if (part.kind === 'text') return <>{named(renumberAfter(label, part.text, names))}</>;
  if (part.kind === 'break') return <br />;
  if (part.kind === 'replicas')
    return part.replicas.length > 0 ? <Replicas replicas={part.replicas} /> : 'nobody';
  const { letter, words, isBlock, isForged } = part;
  return (
    <>
      {letter !== null && <ValueChip name={letter} />}
      {letter === null || isBlock
        ? named(` ${words}`)
        : !isBrief && words && <span className="card-muted"> ({named(words)})</span>}
      {isForged && <strong className="card-tag">forged</strong>}
    </>
  );
}

function Replicas({ replicas }: { readonly replicas: readonly CardSigner[] }) {
  const named = useNamed();
  const shown = withKeys(replicas.slice(0, MAX_REPLICAS), ({ id }) => String(id));
  return (
    <span className="card-replicas">
      {shown.map(({ key, item: { id, isForged } }) => (
        <Fragment key={key}>
          <b className={isForged && 'is-forged'}>{named(endpointName(id))}</b>{' '}
          {isForged && <strong className="card-tag">forged</strong>}
        </Fragment>
      ))}
      {replicas.length > shown.length && `and ${replicas.length - shown.length} more`}
    </span>
  );
}

function Verdict({ verdict, receiver }: { readonly verdict: CardVerdict; readonly receiver: string }) {
  const named = useNamed();
  const { kind, isForecast, reason, source } = verdict;
  const Icon = kind === 'refused' ? X : Check;
  const verb = isForecast ? `would ${kind === 'refused' ? 'refuse' : 'accept'} it now` : `${kind} it`;
  return (
    <footer data-verdict={kind}>
      {kind !== 'other' && (
        <strong>
          <Icon size="1.1em" /> {named(receiver)} {named(verb)}.{' '}
        </strong>
      )}
      {named(reason)} {source && <cite className="card-muted">{source}</cite>}
    </footer>
  );
}

/**
 * Asks the engine for the card of a message at the playhead. While a question is open, or a lecture hides
 * what comes, the card judges nothing.
 */
export function useCard(id: string): AskState<Card> {
  const cursor = useCursor();
  const viewer = useUi((state) => state.frame?.viewer);
  const run = useRunKey();
  const hidesVerdict = useUi((state) => state.isAsking || state.hidesFuture);
  // The last answer stays until the next one comes. It must not outlast a change of what may be shown.
  const scope = `${id}|${viewer}`;
  const asked = useAsk(`${scope}|${hidesVerdict}@${cursor}|${run}`, async (engine) => {
    const card = await engine.card(cursor, id, hidesVerdict);
    return 'problem' in card ? card : { card, scope };
  });
  const last = asked.value?.scope === scope ? asked.value.card : null;
  return { ...asked, value: hidesVerdict && !last?.hidesVerdict ? null : last };
}
