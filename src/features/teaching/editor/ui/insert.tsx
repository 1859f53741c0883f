/** The buttons that put lines into the text. They follow the kind of file that the caret is in. */

import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { useCatalogue } from '../../../../app/store/hooks/use-catalogue.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { allDrafts } from '../../../course/path/ui/drafts.ts';
import { PickFile } from '../../../course/path/ui/pick-file.tsx';
import {
  type Edit,
  QUESTIONS,
  type Writing,
  withAnother,
  withBeat,
  withFile,
  withGoal,
  withHeadLine,
  withItem,
  withPhrase,
  withQuestion,
  withStep,
  withStepLine,
} from '../model/edits.ts';
import { stripMarkdown } from '../model/manual.ts';
import { kindOfDraft, parseTitle, partAt } from '../model/places.ts';
import { ACTS, actLines, goalsWith, RULES } from '../model/templates.ts';
import { editorCalls } from './calls.ts';
import { builtInChoices, Choose } from './choose.tsx';

interface InsertProps {
  readonly writing: Writing;
  readonly apply: (edit: Edit) => void;
}

export function Insert(props: InsertProps) {
  const { text, from } = props.writing;
  const { kind } = partAt(text, from);
  return (
    <div className="actions">
      <h2>Insert</h2>
      {kind === 'lesson' && <ForLesson {...props} />}
      {kind === 'challenge' && <ForChallenge {...props} />}
      {kind !== 'course' && <Phrases {...props} />}
      {kind === 'course' && (
        <Button onClick={() => props.apply(withAnother({ text, from: 0, to: 0 }, PARAGRAPH))}>
          Paragraph
        </Button>
      )}
      {kindOfDraft(text) === 'course' && <ForCourse {...props} />}
    </div>
  );
}

const PARAGRAPH = 'text: State what students should know.';

function ForLesson({ writing, apply }: InsertProps) {
  return (
    <>
      <Button onClick={() => apply(withStep(writing))}>Step</Button>
      <Button onClick={() => apply(withBeat(writing))}>Beat</Button>
      <Button onClick={() => apply(withQuestion(writing, QUESTIONS.ask))}>Question</Button>
      <Button onClick={() => apply(withQuestion(writing, QUESTIONS.task))}>Task</Button>
      <Button onClick={() => apply(withQuestion(writing, QUESTIONS.place))}>Click in the picture</Button>
      <Button onClick={() => apply(withQuestion(writing, QUESTIONS.number))}>Number</Button>
      <Button onClick={() => apply(withQuestion(writing, QUESTIONS.proof))}>Proof</Button>
      <Button onClick={() => apply(withStepLine(writing, 'notes: Write down what you want to say.'))}>
        Speaker’s notes
      </Button>
    </>
  );
}

function ForChallenge({ writing, apply }: InsertProps) {
  const goals = goalsWith('view 2').map((goal) => ({
    label: goal.label,
    says: goal.line,
    act: () => apply(withGoal(writing, goal)),
  }));
  const acts = Object.entries(ACTS).map(([label, says]) => ({
    label,
    says,
    act: () => apply(withItem(writing, 'Acts', actLines(label, says))),
  }));
  const rules = Object.entries(RULES).map(([label, says]) => ({
    label,
    says,
    act: () => apply(withHeadLine(writing, says)),
  }));
  return (
    <>
      <Choose label="Goal" choices={goals} />
      <Choose label="Allowed action" choices={acts} />
      <Choose label="Rule" choices={rules} />
      <Button onClick={() => apply(withAnother(writing, 'hint: Tell students where to look.'))}>Hint</Button>
    </>
  );
}

const GROUPS = {
  act: 'Actions',
  claim: 'Claims that are true or false',
  value: 'Values for a blank',
} as const;

function Phrases({ writing, apply }: InsertProps) {
  const catalogue = useCatalogue(true) ?? [];
  const lines = [...writing.text.matchAll(/^ *(scenario: .*)/gm)];
  const line = (lines.findLast(({ index }) => index <= writing.from) ?? lines[0])?.[1] ?? '';
  const { value: examples } = useAsk(line, (engine) => editorCalls(engine).examplesFor(line));
  const phrases = (examples ?? []).map(({ kind, text, means }) => ({
    group: GROUPS[kind],
    label: text,
    says: stripMarkdown(means),
    act: () => apply(withPhrase(writing, kind, text)),
  }));
  const scenarios = catalogue.map(({ id, title, protocolTitle }) => ({
    group: `Scenarios of ${protocolTitle}`,
    label: id,
    says: title,
    act: () => apply(withPhrase(writing, 'scenario', id)),
  }));
  return <Choose label="Phrase" choices={[...phrases, ...scenarios]} />;
}

function ForCourse({ writing: { text }, apply }: InsertProps) {
  const add = (own: string) => {
    const kind = kindOfDraft(own);
    // Another course brings its lessons and challenges, without its first page.
    const items = { from: text.length, to: text.length, text: `\n${own.slice(own.search(/^===/m))}` };
    apply(kind === 'course' ? items : withFile(text, kind, { text: own }));
  };
  const drafts = allDrafts()
    .filter((file) => kindOfDraft(file.text) !== 'course')
    .map((file) => ({
      group: 'Your drafts',
      label: parseTitle(file.text),
      says: `A copy of this ${kindOfDraft(file.text)}`,
      act: () => add(file.text),
    }));
  const builtIn = builtInChoices((kind, { id }) => apply(withFile(text, kind, { id })));
  return (
    <>
      <Choose label="Lesson or challenge" choices={[...drafts, ...builtIn]} />
      <PickFile label="File" onText={add} />
    </>
  );
}
