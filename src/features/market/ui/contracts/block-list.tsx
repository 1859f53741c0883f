/** A list of blocks, each with its fields, its own blocks, and a way to remove it. One more can be added. */
import { Plus, X } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { MouseEvent } from 'react';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { IconButton } from '../../../../app/widgets/button.tsx';
import { withKeys } from '../../../../app/widgets/keyed.ts';
import { flawWords } from '../../text/contracts.ts';
import { BlockFields } from './block-fields.tsx';
import type { BlockPath, Flaw, Payment, PayoffBlock } from './blocks.ts';

/** `isStep` is false while somebody types. */
type OnChange<T> = (next: T, isStep: boolean) => void;

interface BlockListProps {
  readonly blocks: readonly PayoffBlock[];
  readonly place: BlockPath;
  readonly flaw: Flaw | null;
  readonly onChange: OnChange<readonly PayoffBlock[]>;
}

export function BlockList({ blocks, place, flaw, onChange }: BlockListProps) {
  return (
    <ul className="ctr-blocks flex-column">
      {withKeys(blocks, ({ kind }) => kind).map(({ key, item }, index) => (
        <li key={key}>
          <BlockView
            block={item}
            place={[...place, index]}
            flaw={flaw}
            onChange={(next, isStep) => onChange(blocks.with(index, next), isStep)}
            onRemove={() => onChange(blocks.toSpliced(index, 1), true)}
          />
        </li>
      ))}
      <li>
        <AddBlock onAdd={(block) => onChange([...blocks, block], true)} />
      </li>
    </ul>
  );
}

interface BlockViewProps {
  readonly block: PayoffBlock;
  readonly place: BlockPath;
  readonly flaw: Flaw | null;
  readonly onChange: OnChange<PayoffBlock>;
  readonly onRemove: () => void;
}

function BlockView({ block, place, flaw, onChange, onRemove }: BlockViewProps) {
  const name = `Part ${place.map((index) => index + 1).join('.')}`;
  const own = flaw?.place.join() === place.join() ? flaw : null;
  const remove = (click: MouseEvent<HTMLElement>) => {
    // The focus must not fall back to the page with the button.
    click.currentTarget.closest('ul')?.querySelector<HTMLElement>(':scope > li:last-child button')?.focus();
    onRemove();
  };
  return (
    <fieldset className={own === null ? 'ctr-block inset' : 'ctr-block inset is-wrong'}>
      <legend className="visually-hidden">{name}</legend>
      <div className="ctr-sentence flex-row">
        <BlockFields block={block} flaw={own} onChange={onChange} />
      </div>
      <IconButton icon={X} look="quiet" label={`Remove ${name}`} onClick={remove} />
      {own !== null && <Alert text={flawWords(own)} />}
      {block.kind !== 'pay' && (
        <BlockList
          blocks={block.parts}
          place={place}
          flaw={flaw}
          onChange={(parts, isStep) => onChange({ ...block, parts }, isStep)}
        />
      )}
    </fieldset>
  );
}

const payment: Payment = { kind: 'pay', from: 'writer', what: 'dollars', number: '1,000', days: '30' };

const additions: readonly { readonly name: string; readonly says: string; readonly block: PayoffBlock }[] = [
  { name: 'Payment', says: 'one side pays the other', block: payment },
  {
    name: 'Condition',
    says: 'pays only above or below a price',
    block: { kind: 'if', is: 'at-least', number: '70,000', days: '30', parts: [payment] },
  },
  { name: 'Choice', says: 'you take the best of several parts', block: { kind: 'best', parts: [payment] } },
  {
    name: 'Multiple',
    says: 'multiplies its parts',
    block: { kind: 'times', number: '2', parts: [payment] },
  },
  { name: 'Group', says: 'treats several parts as one', block: { kind: 'all', parts: [payment] } },
];

function AddBlock({ onAdd }: { readonly onAdd: (block: PayoffBlock) => void }) {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger className="button quiet">
        <Plus size={16} /> Add a part
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className="pop" align="start" sideOffset={4} collisionPadding={8}>
          {additions.map(({ name, says, block }) => (
            <DropdownMenu.Item key={name} className="ctr-addition" onSelect={() => onAdd(block)}>
              <strong>{name}</strong> <span className="hint">{says}</span>
            </DropdownMenu.Item>
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}
