/** The glossary. An address such as `#/terms/quorum` marks one term and brings it into view. */

import * as v from 'valibot';
import { navPageOf } from '../../routes/screens.ts';
import { UnknownAddress } from '../../routes/unknown-address.ts';
import { EmptyState } from '../../widgets/empty-state.tsx';
import { mayTakeFocus } from '../../widgets/may-take-focus.ts';
import '../../parts/cards.css';
import { SENSES, titleForHash } from '../../format/glossary.ts';
import type { GlossaryTerm } from '../../format/glossary-file.ts';
import { Breadcrumbs } from '../../parts/breadcrumbs.tsx';
import { useEntryState } from '../../routes/kept.ts';
import { abouts } from '../../routes/protocols.ts';
import { usePath } from '../../routes/use-route.ts';
import './terms.css';

/** A link to where a term can be seen. */
export interface TermExample {
  readonly hash: string;
  readonly text: string;
}

interface TermsProps {
  readonly findExample?: (term: GlossaryTerm) => TermExample | null;
}

const filterSchema = v.object({ hash: v.string(), typed: v.string() });

export function TermsScreen({ findExample }: TermsProps) {
  const hash = usePath();
  const asked = hash.replace(/^#\/terms\/?/, '');
  const marked = titleForHash(hash);
  const isKnown = asked === '' || marked !== undefined;
  const [filter, setFilter] = useEntryState('glossary filter', filterSchema, { hash: '', typed: '' });
  if (!isKnown) return <UnknownAddress />;
  // A link to a term must show it, whatever was typed before.
  const typed = filter.hash === hash ? filter.typed : '';
  const found = [...SENSES].filter(([title, senses]) =>
    [title, ...senses.flatMap(({ also }) => also)]
      .join(' ')
      .toLowerCase()
      .includes(typed.trim().toLowerCase()),
  );
  return (
    <main className="reading">
      <header className="index-head">
        <div>
          <Breadcrumbs navPage={navPageOf('terms')} here="Glossary" />
          <h1>Glossary</h1>
          {findExample && (
            <p className="lead">Each term links to a run in which you can see what it means.</p>
          )}
        </div>
        <input
          className="input"
          type="search"
          aria-label="Find a term"
          placeholder="Find a term"
          maxLength={80}
          value={typed}
          onChange={({ target }) => setFilter({ hash, typed: target.value })}
        />
      </header>
      {found.length === 0 && <EmptyState isFailure>{`No term matches “${typed}”.`}</EmptyState>}
      <dl className="terms cards large">
        {found.map(([title, senses]) => (
          <div
            key={title}
            className="surface box"
            aria-current={title === marked || undefined}
            tabIndex={title === marked ? -1 : undefined}
            ref={title === marked && filter.hash !== hash ? bringIntoView : undefined}
          >
            <dt>{title}</dt>
            {senses.map((term) => (
              <Sense key={term.owner} term={term} moment={findExample?.(term) ?? null} />
            ))}
          </div>
        ))}
      </dl>
    </main>
  );
}

function Sense({ term, moment }: { readonly term: GlossaryTerm; readonly moment: TermExample | null }) {
  const protocol = abouts.get(term.owner ?? '')?.title;
  return (
    <dd className="flex-column">
      <p className="muted">
        {protocol !== undefined && <b>In {protocol}: </b>}
        {term.says}
      </p>
      {moment !== null && (
        <a className="link" href={moment.hash}>
          {moment.text}
        </a>
      )}
    </dd>
  );
}

function bringIntoView(term: HTMLElement | null): void {
  term?.scrollIntoView({ block: 'center' });
  if (mayTakeFocus()) term?.focus({ preventScroll: true });
}
