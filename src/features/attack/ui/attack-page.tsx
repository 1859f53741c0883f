/** The page at `#/attack`: the search starts by itself, and what it finds plays here. */

import { Story } from '../../../app/lab/attack/steps.tsx';
import { useSearch } from '../../../app/lab/attack/use-search.ts';
import { Choice } from '../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabCard, LabPage, NoFigure } from '../../../app/lab/lab-page.tsx';
import { LabPicture } from '../../../app/lab/lab-picture.tsx';
import { WithNames } from '../../../app/parts/with-names.tsx';
import { Player } from '../../../app/player/player.tsx';
import { replaceAddress } from '../../../app/routes/history.ts';
import { useRoute } from '../../../app/routes/use-route.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { useReducedMotion } from '../../../app/store/hooks/use-theme.ts';
import { featureCalls } from '../../../engine/feature-calls.ts';
import type { Attack } from '../../../explore/attack/types.ts';
import { withNames } from '../../../explore/page-search/text/names.ts';
import type { service } from '../service.ts';
import { attackWords } from '../text/attack.ts';
import type { AttackForm } from '../types.ts';
import { Answer, Figures, Findings, Methods } from './answer.tsx';
import { entry } from './entry.tsx';
import { askedWith, type QuestionPart, route } from './route.ts';
import './attack.css';

const calls = featureCalls<typeof service>;

export function AttackPage() {
  const asked = useRoute(route).value;
  const { value: form, problem } = useAsk(route.hash(asked), (engine) => calls(engine, 'attack').form(asked));
  if (form === null)
    return (
      <LabPage entry={entry} conclusion={null}>
        <NoFigure problem={problem} />
      </LabPage>
    );
  return form.unread === null ? <Search form={form} /> : <Unread form={form} problem={form.unread} />;
}

/** No other question is searched in place of the one that was asked. */
function Unread({ form, problem }: { readonly form: AttackForm; readonly problem: string }) {
  const conclusion = (
    <Conclusion says={attackWords.unsearched}>
      <a href={route.hash(form.asked)}>{attackWords.searchShown}</a>
    </Conclusion>
  );
  return (
    <LabPage
      entry={entry}
      control={<Liars form={form} />}
      controls={<MainFields form={form} />}
      conclusion={conclusion}
    >
      <NoFigure problem={attackWords.unread(problem)} />
    </LabPage>
  );
}

function Search({ form }: { readonly form: AttackForm }) {
  const search = useSearch(form.question);
  const { news } = search;
  const attack = news.isOver ? news.attack : null;
  const title = attackWords.question(form.protocols.find(({ id }) => id === form.question.protocol)?.title);
  const details = (
    <>
      {attack !== null && (
        <LabCard title={attackWords.acts} className="attack-whole">
          <WithNames>
            <Story told={attack.told} />
          </WithNames>
        </LabCard>
      )}
      <Fold title={attackWords.more}>
        <MoreFields form={form} />
      </Fold>
      <Fold title={attackWords.how}>
        <Methods question={form.question} news={news} />
      </Fold>
    </>
  );
  return (
    <LabPage
      entry={{ ...entry, title }}
      control={<Liars form={form} />}
      controlParam="liars"
      controls={<MainFields form={form} />}
      conclusion={
        <Answer
          question={form.question}
          news={news}
          whyNoFork={attackWords.whyNoFork(form.question, form.faulty)}
        />
      }
      aside={
        attack === null ? (
          news.covered !== null && (
            <LabCard title={attackWords.adversary}>
              <p>{attackWords.powers}</p>
            </LabCard>
          )
        ) : (
          <WithNames>
            <Findings attack={attack} />
          </WithNames>
        )
      }
      details={details}
    >
      {attack === null ? <Figures question={form.question} {...search} /> : <Played attack={attack} />}
    </LabPage>
  );
}

/** A longer attack opens where the promise breaks, and so does any attack with reduced motion. */
const PLAYED_EVENTS = 400;

function Played({ attack: { session, event, verdict } }: { readonly attack: Attack }) {
  const plays = !useReducedMotion() && event < PLAYED_EVENTS;
  return (
    <Player
      source={{ kind: 'json', value: withNames(session) }}
      at={plays ? undefined : event + 1}
      from={0}
      autoplay={plays}
    >
      {/* Other violations may show only in a client or a state hash. */}
      {verdict === 'agreement' ? <LabPicture /> : undefined}
    </Player>
  );
}

type Choices = readonly { readonly id: string; readonly title: string }[];

interface FieldsProps {
  readonly form: AttackForm;
}

function Liars({ form }: FieldsProps) {
  return (
    <Field form={form} part="liars" value={form.question.liars} choices={numbers(...form.ranges.liars)} />
  );
}

/** The parts of a question. Each choice changes the address, so a link keeps the question. */
function MainFields({ form }: FieldsProps) {
  const { question, protocols, bugs } = form;
  const broken = bugs.filter(({ id }) => question.bugs.includes(id));
  const bug = question.bugs.join() || 'none';
  // The sandbox can remove several rules at once.
  const several = broken.length > 1 ? [{ id: bug, title: broken.map(({ title }) => title).join('; ') }] : [];
  const sorted = bugs.toSorted((a, b) => a.title.localeCompare(b.title, 'en', { numeric: true }));
  const rules = [{ id: 'none', title: attackWords.noBug }, ...several, ...sorted];
  return (
    <>
      <Field form={form} part="protocol" value={question.protocol} choices={protocols} />
      <Field form={form} part="bug" value={bug} choices={rules} />
    </>
  );
}

function MoreFields({ form }: FieldsProps) {
  const { question, ranges, bugs } = form;
  return (
    <>
      <div className="lab-fields">
        {(['replicas', 'requests'] as const).map((part) => (
          <Field
            key={part}
            form={form}
            part={part}
            value={question[part]}
            choices={numbers(...ranges[part])}
          />
        ))}
        <Field form={form} part="goal" value={question.goal} choices={attackWords.goals} />
      </div>
      {form.byWork && <p>{attackWords.byWork}</p>}
      {bugs.flatMap(({ id, why }) => (question.bugs.includes(id) ? <p key={id}>{why}</p> : []))}
    </>
  );
}

interface FieldProps extends FieldsProps {
  readonly part: QuestionPart;
  readonly value: string | number;
  readonly choices: Choices;
}

function Field({ form, part, value, choices }: FieldProps) {
  return (
    <Choice
      label={part === 'liars' ? attackWords.liars(form.faulty) : attackWords.labels[part]}
      value={`${value}`}
      options={choices.map(({ id }) => id)}
      textOf={(option) => choices.find(({ id }) => id === option)?.title ?? option}
      onChange={(option) => replaceAddress(route.hash(askedWith(form, part, option)))}
    />
  );
}

function numbers(min: number, max: number): Choices {
  return Array.from({ length: max - min + 1 }, (_, i) => ({ id: `${min + i}`, title: `${min + i}` }));
}
