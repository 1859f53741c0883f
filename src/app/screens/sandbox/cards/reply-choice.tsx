/** Lets the user choose what a liar tells a client, while that reply is on its way. */

import { VenetianMask, VolumeX } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import type { ReplyChoice } from '../../../../session/frames/liar-choice.ts';
import { restoreFocus } from '../../../parts/skip-to-stage.tsx';
import { useActions } from '../../../store/hooks/use-store.ts';
import { Button } from '../../../widgets/button.tsx';
import { DropDown } from '../../../widgets/drop-down.tsx';
import { useNamed } from '../../../widgets/names.ts';
import '../../../stage/liar-choice/liar-choice.css';

const LABEL = 'Choose your reply';

export function ReplyButton({ replies }: { readonly replies: readonly ReplyChoice[] }): ReactNode {
  const face = (
    <>
      <VenetianMask size={16} /> <span>{LABEL}</span>
    </>
  );
  const hasOneClient = new Set(replies.map(({ client }) => client)).size === 1;
  return (
    <DropDown
      button={{ label: LABEL, face }}
      look="choice-reopen choice-reply"
      label={LABEL}
      align="start"
      className="stack"
    >
      {replies.map((reply) => (
        <ReplyOptions
          key={reply.message}
          reply={reply}
          whom={hasOneClient ? 'the client' : `client ${reply.client}`}
        />
      ))}
    </DropDown>
  );
}

function ReplyOptions({ reply, whom }: { readonly reply: ReplyChoice; readonly whom: string }): ReactNode {
  const named = useNamed();
  const { intervene } = useActions();
  const { liar, message, options } = reply;
  // These buttons go away with a reply that is not sent.
  useEffect(() => restoreFocus, []);
  return (
    <fieldset className="toggles">
      <legend>{named(`What does R${liar} tell ${whom}?`)}</legend>
      {options.map(({ result, says, isSelected }, index) => (
        <Button
          key={result}
          aria-pressed={isSelected}
          onClick={() => isSelected || intervene({ do: 'alter', message, edits: { result } }, 'faults')}
        >
          {named(index === 0 ? `“${says}”` : `“${says}” (a lie)`)}
        </Button>
      ))}
      <Button onClick={() => intervene({ do: 'drop', message }, 'faults')}>
        <VolumeX size={16} /> Nothing
      </Button>
    </fieldset>
  );
}
