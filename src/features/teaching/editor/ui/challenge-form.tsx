/** The form that makes a challenge of the sandbox's run, and opens it in the editor. */
import { Check, TriangleAlert } from 'lucide-react';
import { type FormEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { type AskState, useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { selectCursor } from '../../../../app/store/state/state.ts';
import { Checkbox } from '../../../../app/widgets/fields/checkbox.tsx';
import { NumberEntry } from '../../../../app/widgets/fields/number-entry.tsx';
import { Select } from '../../../../app/widgets/fields/select.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { joinWithAnd, sentenceCase, wholeSentence } from '../../../../core/text/names.ts';
import { FAULT_TOOLS, type FaultTool } from '../../../../session/frames/fault-tools.ts';
import { draftHash } from '../../../course/path/ui/drafts.ts';
import type { ChallengeDraft, ChallengeSettings, FirstMoves } from '../model/challenge-draft.ts';
import { editorCalls } from './calls.ts';
import './challenge-form.css';

const LIARS = { min: 0, max: 100, decimals: 0 };
const MOVES = { min: 1, max: 200, decimals: 0 };

export function ChallengeForm(): ReactNode {
  const { store } = usePage();
  const [run] = useState(() => ({
    session: store.getState().info?.session,
    cursor: selectCursor(store.getState()),
  }));
  const [chosen, setChosen] = useState<Partial<ChallengeSettings>>({});
  const hasTools = chosen.tools?.length !== 0;
  const asked = hasTools ? chosen : { ...chosen, tools: FAULT_TOOLS };
  const draft = useAsk(JSON.stringify(asked), (engine) =>
    editorCalls(engine).draftChallenge(run.session, run.cursor, asked),
  );
  // A start that gives no challenge must not take the fields away.
  const [last, setLast] = useState(draft.value);
  if (draft.value !== null && draft.value !== last) setLast(draft.value);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    store.getState().actions.pause();
    form.current?.focus();
  }, [store]);
  // A press during the check waits for its result.
  const [isSent, setSent] = useState(false);
  const text = hasTools && !draft.loading ? draft.value?.text : undefined;
  useEffect(() => {
    if (!isSent || draft.loading) return;
    setSent(false);
    if (text !== undefined) location.assign(draftHash(text));
  }, [isSent, draft.loading, text]);
  const send = (event: FormEvent): void => {
    event.preventDefault();
    setSent(true);
  };
  return (
    <form ref={form} className="challenge-form" aria-label="Make a challenge" tabIndex={-1} onSubmit={send}>
      <h2>Make a challenge</h2>
      {last !== null && <Fields draft={last} chosen={chosen} onChange={setChosen} />}
      <div role="status" aria-busy={draft.loading}>
        {hasTools ? <Findings draft={draft} /> : <Warning>Allow at least one tool.</Warning>}
      </div>
      {last !== null && (
        <button type="submit" className="button primary">
          Create the challenge
        </button>
      )}
    </form>
  );
}

interface FieldsProps {
  readonly draft: ChallengeDraft;
  readonly chosen: Partial<ChallengeSettings>;
  readonly onChange: (chosen: Partial<ChallengeSettings>) => void;
}

function Fields({ draft, chosen, onChange }: FieldsProps): ReactNode {
  const id = useId();
  const { start, tools, liars, moves, goal } = { ...draft.settings, ...chosen };
  const change = (changes: Partial<ChallengeSettings>): void => onChange({ ...chosen, ...changes });
  const toggle = (tool: FaultTool, isOn: boolean): void => {
    const needsLiar = isOn && liars === 0 && (tool === 'lie' || tool === 'corrupt');
    const allowed = FAULT_TOOLS.filter((other) => (other === tool ? isOn : tools.includes(other)));
    change({ tools: allowed, ...(needsLiar && { liars: 1 }) });
  };
  return (
    <>
      <p className="muted">Students get the tools, but not your targets.</p>
      <div className="challenge-fields">
        <label htmlFor={`${id}start`}>Start</label>
        <Select
          id={`${id}start`}
          value={start}
          options={draft.starts.map((label, index) => [index, label])}
          onChange={(index) => change({ start: index })}
        />
        <span id={`${id}tools`}>Tools</span>
        <fieldset aria-labelledby={`${id}tools`}>
          {FAULT_TOOLS.map((tool) => (
            <Checkbox
              key={tool}
              label={sentenceCase(tool)}
              checked={tools.includes(tool)}
              onChange={(isOn) => toggle(tool, isOn)}
            />
          ))}
        </fieldset>
        <label htmlFor={`${id}moves`}>Moves</label>
        <NumberEntry
          id={`${id}moves`}
          range={MOVES}
          value={moves}
          size={4}
          onChange={(count) => count !== null && change({ moves: count })}
        />
        <label htmlFor={`${id}liars`}>Liars</label>
        <NumberEntry
          id={`${id}liars`}
          range={LIARS}
          value={liars}
          size={4}
          onChange={(count) => count !== null && change({ liars: count })}
        />
        <label htmlFor={`${id}goal`}>Goal</label>
        <Select
          id={`${id}goal`}
          value={draft.goals.includes(goal) ? goal : draft.settings.goal}
          options={draft.goals.map((label) => [label, label])}
          onChange={(label) => change({ goal: label })}
        />
      </div>
    </>
  );
}

function Findings({
  draft: { value, problem, loading },
}: {
  readonly draft: AskState<ChallengeDraft>;
}): ReactNode {
  const text = loading || value === null || value.isWonByWaiting ? null : value.text;
  const first = useAsk(text, (engine) => editorCalls(engine).tryFirstMoves(text ?? ''));
  if (loading) return <p className="muted">Playing the challenge …</p>;
  if (value === null) return <Warning>{wholeSentence(problem ?? '')}</Warning>;
  if (value.isWonByWaiting)
    return (
      <Warning finding="waiting">
        Waiting alone wins. Choose another goal or an earlier start, or add a fault to your run.
      </Warning>
    );
  return (
    <>
      {value.hasSolution ? (
        <Passed>Your moves reach the goal, and waiting does not.</Passed>
      ) : (
        <Warning finding="unsolved">
          Your moves miss the goal when a student makes them with these tools and limits. Change the settings,
          or find a solution in the editor’s preview.
        </Warning>
      )}
      {first.loading || first.value === null ? (
        <p className="muted">Trying each first click …</p>
      ) : (
        <FirstClicks {...first.value} />
      )}
    </>
  );
}

function FirstClicks({ possible, tried, winners, sureTools }: FirstMoves): ReactNode {
  const named = useNamed();
  const clicks =
    tried < possible ? `${tried} first clicks that were tried` : `${possible} possible first clicks`;
  if (winners.length === 0)
    return <Passed finding="no click">{`None of the ${clicks} wins by itself.`}</Passed>;
  if (sureTools.length > 0)
    return (
      <Warning finding="any click">
        {`With ${joinWithAnd(sureTools)}, any first click wins, so students need not think about the target.`}
      </Warning>
    );
  return (
    <Warning finding="some click">
      {named(
        `One click can win, such as “${winners[0]}”. That is true of ${winners.length} of the ${clicks}.`,
      )}
    </Warning>
  );
}

interface FindingProps {
  readonly finding?: string;
  readonly children: ReactNode;
}

function Warning({ finding, children }: FindingProps): ReactNode {
  return (
    <p data-finding={finding}>
      <TriangleAlert size={18} role="img" aria-label="Warning:" /> <span>{children}</span>
    </p>
  );
}

function Passed({ finding, children }: FindingProps): ReactNode {
  return (
    <p data-finding={finding}>
      <Check size={18} /> <span>{children}</span>
    </p>
  );
}
