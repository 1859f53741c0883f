/**
 * The ending of the core or of its sequel: each attack with its repair, a task that tests them, and what
 * follows.
 */

import { Check, Landmark, ShieldCheck } from 'lucide-react';
import type { ReactNode } from 'react';
import { Breadcrumbs } from '../../../../app/parts/breadcrumbs.tsx';
import { featureScreens } from '../../../../app/routes/features.ts';
import { hasRepaired, solvedChallenges } from '../../challenges/ui/challenge-progress.ts';
import { listedChallenges } from '../../challenges/ui/contents.ts';
import { BANKS, CORE_ENDING, SEQUEL } from '../../path/model/curriculum.ts';
import { listedLessons } from '../../path/ui/contents.ts';
import { learningPaths } from '../../path/ui/details.ts';
import { routes } from '../../path/ui/routes.ts';
import { type Attack, ENDINGS, PAYMENT_COSTS, endingWords as words } from '../model/endings.ts';
import { AttackFigure } from './attack-figure.tsx';
import { enterAtTop } from './chapter-end.tsx';
import { OPTIONAL_TOPICS } from './course.ts';
import './ending.css';

export function EndingScreen({ id }: { readonly id: string }): ReactNode {
  const ending = ENDINGS.find((candidate) => candidate.id === id);
  if (ending === undefined) return null;
  // A lesson goes when its lab is removed.
  const attacks = ending.attacks.filter(({ lesson }) => listedLessons.some((listed) => listed.id === lesson));
  return (
    <main className="reading chapter-end ending" ref={enterAtTop} tabIndex={-1}>
      <header className="index-head">
        <div>
          <Breadcrumbs navPage="learn" here="Ending" />
          <h1>{ending.title}</h1>
          <p className="lead">Choose an attack to make it again.</p>
        </div>
      </header>
      <ul className="ending-attacks">
        {attacks.map((attack) => (
          <AttackCard key={attack.attack} {...attack} />
        ))}
      </ul>
      {id === CORE_ENDING ? <AfterCore /> : <AfterSequel />}
    </main>
  );
}

function AttackCard(attack: Attack): ReactNode {
  return (
    <li>
      <a className="card surface box" href={routes.lesson.hash({ lesson: attack.lesson, step: attack.step })}>
        <AttackFigure {...attack} />
        <strong>{attack.attack}</strong>
        <span className="ending-repair">
          <ShieldCheck size={18} role="img" aria-label="The repair:" /> {attack.repair}
        </span>
      </a>
    </li>
  );
}

function AfterCore(): ReactNode {
  const sequel = learningPaths.find(({ id }) => id === SEQUEL.learningPath)?.hash;
  return (
    <>
      <FinalTask title="Would you trust these banks?" ids={BANKS}>
        {words.audit}
      </FinalTask>
      <p>
        Afterwards, go on <a href={sequel ?? OPTIONAL_TOPICS}>{words.sequel}</a>,{' '}
        {featureScreens.has('workshop') && (
          <>
            <a href="#/workshop">{words.workshop}</a>,{' '}
          </>
        )}
        or <a href={OPTIONAL_TOPICS}>choose an optional topic</a>.
      </p>
    </>
  );
}

function AfterSequel(): ReactNode {
  return (
    <>
      <Costs />
      <FinalTask title="Would you accept a certified payment?" ids={[SEQUEL.homework]}>
        {words.homework}
      </FinalTask>
      <p>
        Afterwards, meet{' '}
        <a href={routes.lesson.hash({ lesson: 'no-lock-needed' })}>a protocol without locks</a>, or{' '}
        <a href={OPTIONAL_TOPICS}>choose another topic</a>.
      </p>
    </>
  );
}

interface FinalTaskProps {
  readonly title: string;
  /** Of challenges. The first unfinished one has the main button. */
  readonly ids: readonly string[];
  readonly children: ReactNode;
}

function FinalTask({ title, ids, children }: FinalTaskProps): ReactNode {
  const solved = solvedChallenges();
  const isFinished = (id: string): boolean => (BANKS.includes(id) ? hasRepaired(id) : solved.includes(id));
  const next = ids.find((id) => !isFinished(id));
  return (
    <section className="ending-task surface box">
      <Landmark size={44} aria-hidden />
      <div>
        <h2>{title}</h2>
        <p>{children}</p>
      </div>
      <div className="actions">
        {ids.map((id) => (
          <a
            key={id}
            className={id === next ? 'button large primary' : 'button large'}
            href={routes.challenge.hash({ id })}
          >
            {isFinished(id) && <Check size="1em" role="img" aria-label="Solved:" />}
            {listedChallenges.find((challenge) => challenge.id === id)?.title}
            {BANKS.includes(id) && solved.includes(id) && (
              <small>{hasRepaired(id) ? 'robbed and repaired' : 'robbed, not yet repaired'}</small>
            )}
          </a>
        ))}
      </div>
    </section>
  );
}

function Costs(): ReactNode {
  const [small, , large] = PAYMENT_COSTS;
  const bar = (name: string, messages: number): ReactNode => (
    <dd>
      <span>{name}</span>
      <i style={{ '--share': messages / large.pbft.messages }} /> {messages}
    </dd>
  );
  return (
    <section className="ending-costs surface box">
      <figure>
        <figcaption>Proposals and votes for one payment, counted in our runs</figcaption>
        <dl>
          {PAYMENT_COSTS.map(({ replicas, pbft, hotstuff }) => (
            <div key={replicas}>
              <dt>{`${replicas} replicas`}</dt>
              {bar(words.pbft, pbft.messages)}
              {bar(words.hotstuff, hotstuff.messages)}
            </div>
          ))}
        </dl>
      </figure>
      <div>
        <h2>{words.choiceTitle}</h2>
        <p>{words.choice(small.pbft.ms, small.hotstuff.ms)}</p>
        <p>
          Our certificates list every vote, so here they save messages but no bytes. Saving bytes takes
          threshold signatures, which we do not simulate.
        </p>
      </div>
    </section>
  );
}
