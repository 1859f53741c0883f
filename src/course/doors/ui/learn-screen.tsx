/** The screen behind the link "Learn": the lessons in their order, and the protocols. */
import { Cards } from '../../../app/parts/cards.tsx';
import { IndexScreen } from '../../../app/parts/index-screen.tsx';
import { protocolEntries } from '../../../app/parts/protocol-entries.tsx';
import { lessonEntries } from './entries.ts';

export function LearnScreen() {
  const lessons = lessonEntries().map((entry, at) => ({ ...entry, title: `${at + 1}. ${entry.title}` }));
  return (
    <IndexScreen
      door="learn"
      says="Each lesson shows one idea in a real run. You need to know nothing before."
    >
      <section>
        <h2>Lessons</h2>
        <Cards entries={lessons} />
      </section>
      <section>
        <h2>Protocols</h2>
        <Cards entries={protocolEntries} />
      </section>
    </IndexScreen>
  );
}
