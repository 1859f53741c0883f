/** One choice in a fault's sentence. While it is open, the stage lights what an option would affect. */
import { ChevronDown } from 'lucide-react';
import { type FormEvent, type ReactNode, useEffect, useState } from 'react';
import { clearText } from '../../../core/scenario/formats/numbers.ts';
import type {
  FaultOptions,
  NumberEntry,
  SentenceChoice,
  SentenceOption,
} from '../../../session/frames/fault-sentence.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectCursor } from '../../store/state/state.ts';
import { focusNextButton, onArrows } from '../../widgets/arrows.ts';
import { Button } from '../../widgets/button.tsx';
import { DropDown } from '../../widgets/drop-down.tsx';
import { NumberField } from '../../widgets/fields/number-field.tsx';
import { readTyped } from '../../widgets/fields/typed.ts';
import { useNamed } from '../../widgets/names.ts';

/** Options with longer labels stand below each other. */
const MAX_SHORT_LABEL = 18;

interface ChoiceButtonProps {
  readonly id: string;
  readonly choice: SentenceChoice;
}

export function ChoiceButton({ id, choice: { name, text } }: ChoiceButtonProps): ReactNode {
  const named = useNamed();
  const { editFault, pause } = useActions();
  const [isOpen, setOpen] = useState(false);
  const runKey = useRunKey();
  const cursor = useUi((state) => (isOpen ? selectCursor(state) : 0));
  const { value } = useAsk(isOpen ? `${runKey} ${cursor} ${text}` : null, (engine) =>
    engine.faultOptions(cursor, id, name),
  );
  const onOpenChange = (opens: boolean): void => {
    if (opens) pause();
    setOpen(opens);
  };
  const choose = ({ label, isToggle }: SentenceOption): void => {
    if (!isToggle) setOpen(false);
    void editFault({ id, choice: name, label });
  };
  const enter = (typed: number): void => {
    setOpen(false);
    void editFault({ id, choice: name, value: typed });
  };
  const face = (
    <>
      {named(text)} <ChevronDown size={12} />
    </>
  );
  return (
    <DropDown
      button={{ label: `${name}: ${named(text)}`, face }}
      look="fault-choice"
      label={name}
      className="fault-options"
      align="start"
      isSheet
      open={isOpen && value !== null}
      onOpenChange={onOpenChange}
    >
      {value && value.options.length > 0 && <OptionButtons {...value} onChoose={choose} />}
      {value?.entry && <NumberForm name={name} entry={value.entry} onEnter={enter} />}
    </DropDown>
  );
}

interface OptionButtonsProps extends FaultOptions {
  readonly onChoose: (option: SentenceOption) => void;
}

function OptionButtons({ affected, options, onChoose }: OptionButtonsProps): ReactNode {
  const named = useNamed();
  const { setHighlight } = useActions();
  useEffect(() => {
    setHighlight(affected);
    return () => setHighlight(null);
  }, [affected, setHighlight]);
  const isList = options.some(({ label }) => label.length > MAX_SHORT_LABEL);
  return (
    <div
      className={isList ? 'toggles is-list' : 'toggles'}
      role="toolbar"
      aria-label="Options"
      onKeyDown={walk}
    >
      {options.map((option) => (
        <Button
          key={option.label}
          aria-pressed={option.isSelected}
          onClick={() => onChoose(option)}
          onPointerEnter={() => setHighlight(option.affected)}
          onPointerLeave={() => setHighlight(affected)}
          onKeyUp={() => setHighlight(option.affected)}
        >
          {named(option.label)}
        </Button>
      ))}
    </div>
  );
}

interface NumberFormProps {
  readonly name: string;
  readonly entry: NumberEntry;
  readonly onEnter: (value: number) => void;
}

function NumberForm({ name, entry: { value, unit, ...range }, onEnter }: NumberFormProps): ReactNode {
  const [text, setText] = useState(clearText(value));
  const [problem, setProblem] = useState<string | null>(null);
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    const typed = readTyped(text, { ...range, units: unit === '' ? [] : [unit] });
    if (typeof typed === 'string') setProblem(typed);
    else onEnter(typed);
  };
  return (
    <form className="ctl-row" onSubmit={onSubmit}>
      <NumberField label={name} unit={unit} value={text} width={88} problem={problem} onChange={setText} />
      <button type="submit" className="button">
        Set
      </button>
    </form>
  );
}

const walk = onArrows<HTMLDivElement>({ x: focusNextButton, y: focusNextButton });
