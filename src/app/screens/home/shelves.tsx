/** What Home offers below its run: where the visitor left off, and lessons, labs and protocols as cards. */
import { leftOff, lessonEntries } from '../../../course/doors/ui/entries.ts';
import { Cards } from '../../parts/cards.tsx';
import { protocolEntries } from '../../parts/protocol-entries.tsx';
import { labEntries } from '../../routes/lab-entries.ts';

export function Shelves() {
  const left = leftOff();
  const shelves = { Learn: lessonEntries(), Labs: labEntries, Protocols: protocolEntries };
  return (
    <>
      {left !== null && (
        <p className="left-off">
          You left off at <a href={left.hash}>{left.title}</a>.
        </p>
      )}
      {Object.entries(shelves).map(
        ([title, entries]) =>
          entries.length > 0 && (
            <section key={title}>
              <h2>{title}</h2>
              <Cards entries={entries} />
            </section>
          ),
      )}
    </>
  );
}
