/** A measured number, as a link to the moment of its run that shows it. */
import type { ComparedRun, MeasureName } from '../model/result.ts';
import { linkWords, measureText } from '../text/compare.ts';
import { maxProtocols } from './limits.ts';
import { hashOfShown } from './route.ts';

interface NumberProps {
  readonly run: ComparedRun;
  readonly name: MeasureName;
  /** Those of the comparison, to which the way back leads. */
  readonly protocols: readonly string[];
}

export function RunNumber({ isBest = false, ...props }: NumberProps & { readonly isBest?: boolean }) {
  const text = measureText(props.run, props.name);
  return <a {...createLink(props)}>{isBest ? <b>{text}</b> : text}</a>;
}

export function createLink({ run, name, protocols }: NumberProps) {
  const { protocol, script, measures } = run;
  const among = protocols.includes(protocol.id)
    ? protocols
    : [...protocols, protocol.id].slice(-maxProtocols);
  return {
    href: hashOfShown({ protocols: among, script, run: protocol.id, at: measures[name].cursor }),
    'aria-label': linkWords(run, name),
    onClick: () => document.querySelector('main')?.scrollIntoView(),
  };
}
