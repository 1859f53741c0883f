/** The buttons that follow a corruption, lose a repair, explain a loop, and let time pass. */
import { FastForward, Hourglass, MailX, Repeat } from 'lucide-react';
import type { ReactNode } from 'react';
import { patternWords } from '../../core/text/standing-rules.ts';
import { useActions, usePage, useUi } from '../store/hooks/use-store.ts';
import { withLoopShown } from '../store/state/state.ts';
import { FootButton } from './foot-button.tsx';

export function CorruptionButton(): ReactNode {
  const next = useUi(({ frame }) => frame?.corruption?.next);
  const { followCorruption } = useActions();
  if (!next) return null;
  return (
    <FootButton
      icon={FastForward}
      label={next.label}
      shortLabel={next.shortLabel}
      onPress={followCorruption}
    />
  );
}

export function KeepLosingButton(): ReactNode {
  const patterns = useUi(({ frame }) => frame?.narration?.repairs?.patterns) ?? [];
  const viewWord = useUi(({ info }) => info?.protocol.viewWord);
  const { applyFault } = useActions();
  const [first] = patterns;
  if (first === undefined) return null;
  const messages = patterns.length === 1 ? patternWords(first, viewWord) : 'such messages';
  const commands = patterns.map((pattern) => ({ do: 'drop-all', ...pattern }));
  return (
    <FootButton
      icon={MailX}
      label={`Keep losing ${messages}`}
      shortLabel="Keep losing them"
      onPress={() => applyFault({ commands })}
    />
  );
}

export function LoopButton({ repeats }: { readonly repeats: number }): ReactNode {
  const viewWord = useUi(({ info }) => info?.protocol.viewWord ?? 'view');
  const { store } = usePage();
  const { pause } = useActions();
  const show = async (): Promise<void> => {
    pause();
    store.setState(withLoopShown);
  };
  return (
    <FootButton
      icon={Repeat}
      label={`See why the ${viewWord}s have repeated ${repeats} times`}
      shortLabel={`Repeated ${repeats} times: why?`}
      onPress={show}
    />
  );
}

export function WaitButton(): ReactNode {
  const { move } = useActions();
  const label = 'Let time pass';
  return (
    <FootButton icon={Hourglass} label={label} shortLabel={label} onPress={() => move({ kind: 'wait' })} />
  );
}
