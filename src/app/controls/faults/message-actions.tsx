/** The buttons that act on one message. An unavailable action is disabled, and the reason is shown. */

import { useId, useState } from 'react';
import { type Endpoint, parseEndpoint } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { NumberField } from '../../widgets/fields/number-field.tsx';
import { readDelay } from '../../widgets/fields/typed.ts';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import { type FaultForm, type FaultItem, messageFaults } from './fault-list.ts';
import '../../widgets/controls.css';

interface MessageActionsProps {
  readonly message: string;
  /** Called when an action goes on in the editor of lies. */
  readonly onLeave?: () => void;
}

export function MessageActions({ message, onLeave }: MessageActionsProps) {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  const { editLie, interveneAll, openMailbox } = useActions();
  const [form, setForm] = useState<FaultForm | null>(null);
  const reasonsId = useId();
  if (frame === null) return null;
  const items = messageFaults(frame, message);
  const refused = items[0]?.refused ?? null;
  const openEditor = (): void => {
    const liar = frame.inFlight.find(({ id }) => id === message)?.from;
    if (typeof liar === 'number') editLie({ liar, message });
    onLeave?.();
  };
  const onItem = (item: FaultItem) => {
    if (item.form === 'order') openMailbox(parseReceiver(message));
    else if (item.form === 'lie') openEditor();
    else if (item.form !== null) setForm(form === item.form ? null : item.form);
    else void interveneAll(item.runs, 'message');
  };
  return (
    <div className="stack">
      <fieldset className="ctl-row">
        <legend className="visually-hidden">Act on this message</legend>
        {items.map((item) => (
          <Button
            key={item.id}
            aria-disabled={item.refused !== null}
            aria-expanded={item.form === null || item.form === 'lie' ? undefined : form === item.form}
            aria-describedby={item.refused === null ? undefined : reasonsId}
            onClick={() => item.refused === null && onItem(item)}
          >
            {named(item.label)}
          </Button>
        ))}
      </fieldset>
      <Reasons id={reasonsId} items={items} />
      {form === 'delay' && refused === null && <DelayForm message={message} onDone={() => setForm(null)} />}
      <NoticeFor control="message" />
    </div>
  );
}

/** Lists why actions are unavailable. Each reason appears once, with the actions that it applies to. */
function Reasons({ id, items }: { readonly id: string; readonly items: readonly FaultItem[] }) {
  const named = useNamed();
  const refused = items.filter((item) => item.refused !== null);
  const byReason = groupBy(refused, (item) => item.refused);
  const nameOf = ({ label }: FaultItem) => label.replace('…', '');
  return (
    <div id={id}>
      {[...byReason].map(([reason, acts]) => (
        <p key={reason} className="hint">
          {refused.length < items.length && <s>{acts.map(nameOf).join(', ')}</s>} {named(reason)}
        </p>
      ))}
    </div>
  );
}

/** The receiver in a message's id: `r0>2#12` goes to replica 2. */
function parseReceiver(message: string): Endpoint {
  return parseEndpoint(message.slice(message.indexOf('>') + 1, message.indexOf('#')));
}

function DelayForm({ message, onDone }: { readonly message: string; readonly onDone: () => void }) {
  const { intervene } = useActions();
  const [text, setText] = useState('50');
  const [problem, setProblem] = useState<string | null>(null);
  const onSubmit = useSubmit(async () => {
    const byMs = readDelay(text);
    if (typeof byMs === 'string') setProblem(byMs);
    else if (await intervene({ do: 'delay', message, byMs }, 'message')) onDone();
  });
  return (
    <form className="ctl-row" onSubmit={onSubmit}>
      <NumberField label="later by" unit="ms" value={text} width={72} problem={problem} onChange={setText} />
      <button type="submit" className="button primary">
        Delay it
      </button>
    </form>
  );
}
