/** The fields of one block, in the order of its sentence. */
import { NumberInput } from '../../../../app/widgets/fields/number-field.tsx';
import { Select } from '../../../../app/widgets/fields/select.tsx';
import type { Flaw, Payment, PayoffBlock, What } from './blocks.ts';

interface FieldsProps<B> {
  readonly block: B;
  readonly flaw: Flaw | null;
  /** `isStep` is false while somebody types. */
  readonly onChange: (next: PayoffBlock, isStep: boolean) => void;
}

export function BlockFields({ block, flaw, onChange }: FieldsProps<PayoffBlock>) {
  switch (block.kind) {
    case 'pay':
      return <PaymentFields block={block} flaw={flaw} onChange={onChange} />;
    case 'all':
      return <span>All of these:</span>;
    case 'best':
      return <span>Whichever of these is best for you:</span>;
    case 'times':
      return (
        <>
          <Typed
            name="How many times"
            value={block.number}
            isWrong={flaw?.rule === 'times'}
            onChange={(number) => onChange({ ...block, number }, false)}
          />
          <span>times:</span>
        </>
      );
    case 'if':
      return <ConditionFields block={block} flaw={flaw} onChange={onChange} />;
  }
}

const payers: Readonly<Record<Payment['from'], string>> = {
  writer: 'The writer pays you',
  holder: 'You pay the writer',
};

const amounts: Readonly<Record<What, string>> = {
  above: 'any rise above',
  below: 'any fall below',
  dollars: 'a fixed sum of',
  bitcoins: 'an amount of',
};

function PaymentFields({ block, flaw, onChange }: FieldsProps<Payment>) {
  return (
    <>
      <Choice
        name="Who pays"
        value={block.from}
        options={payers}
        onChange={(from) => onChange({ ...block, from }, true)}
      />
      <Choice
        name="What is paid"
        value={block.what}
        options={amounts}
        onChange={(what) => onChange({ ...block, what }, true)}
      />
      <Typed
        name={block.what === 'bitcoins' ? 'Bitcoins' : 'Dollars'}
        value={block.number}
        isWrong={flaw?.rule === 'amount' || flaw?.rule === 'number'}
        onChange={(number) => onChange({ ...block, number }, false)}
      />
      <span>{block.what === 'bitcoins' ? 'BTC' : 'USD'}</span>
      <Days block={block} flaw={flaw} onChange={onChange} />
    </>
  );
}

const comparisons = { 'at-least': 'at least', below: 'less than' } as const;

function ConditionFields({ block, flaw, onChange }: FieldsProps<PayoffBlock & { readonly kind: 'if' }>) {
  return (
    <>
      <span>If bitcoin costs</span>
      <Choice
        name="Comparison"
        value={block.is}
        options={comparisons}
        onChange={(is) => onChange({ ...block, is }, true)}
      />
      <Typed
        name="Dollars"
        value={block.number}
        isWrong={flaw?.rule === 'amount'}
        onChange={(number) => onChange({ ...block, number }, false)}
      />
      <span>USD</span>
      <Days block={block} flaw={flaw} onChange={onChange} />
    </>
  );
}

const aboutDays = ['days', 'early', 'late'];

function Days({ block, flaw, onChange }: FieldsProps<Extract<PayoffBlock, { readonly days: string }>>) {
  return (
    <span className="ctr-sentence flex-inline">
      in{' '}
      <Typed
        name="Days from today"
        width={56}
        value={block.days}
        isWrong={flaw !== null && aboutDays.includes(flaw.rule)}
        onChange={(days) => onChange({ ...block, days }, false)}
      />{' '}
      days
    </span>
  );
}

interface TypedProps {
  readonly name: string;
  readonly value: string;
  readonly width?: number;
  readonly isWrong: boolean;
  readonly onChange: (text: string) => void;
}

function Typed({ name, value, width = 84, isWrong, onChange }: TypedProps) {
  return (
    <NumberInput
      aria-label={name}
      aria-invalid={isWrong}
      value={value}
      style={{ width }}
      onChange={onChange}
    />
  );
}

interface ChoiceProps<T extends string> {
  readonly name: string;
  readonly value: T;
  readonly options: Readonly<Record<T, string>>;
  readonly onChange: (value: T) => void;
}

function Choice<T extends string>({ name, value, options, onChange }: ChoiceProps<T>) {
  // Object.entries forgets the type of the keys.
  const entries = Object.entries(options) as [T, string][];
  return <Select aria-label={name} value={value} options={entries} onChange={onChange} />;
}
