/** The icon and the words of one indicator, and the moment that the indicators judge. */

import {
  Check,
  CircleHelp,
  Hourglass,
  type LucideIcon,
  OctagonPause,
  ShieldCheck,
  ShieldX,
  TriangleAlert,
  VenetianMask,
  Zap,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useUi } from '../store/hooks/use-store.ts';
import { useNamed } from '../widgets/names.ts';
import { type GuaranteeStatus, type GuaranteeTopic, type JudgedMoment, STATUS_OF } from './status.ts';
import './guarantees.css';

export interface TopicProps {
  readonly topic: GuaranteeTopic;
  readonly moment: JudgedMoment;
}

const ICONS: Readonly<Record<GuaranteeStatus['state'], LucideIcon>> = {
  neutral: Check,
  holds: ShieldCheck,
  waiting: Hourglass,
  warning: TriangleAlert,
  stuck: OctagonPause,
  violated: ShieldX,
  unknown: CircleHelp,
};

/** The verdicts belong to the end of the last move, so the frame does too. */
export function useJudgedMoment(): JudgedMoment | null {
  const frame = useUi((state) => state.landed);
  const info = useUi((state) => state.info);
  const verdicts = useUi((state) => state.verdicts);
  const hidesFuture = useUi((state) => state.hidesFuture);
  return frame && info && { frame, info, verdicts, hidesFuture };
}

export function IndicatorFace({
  topic,
  moment,
  isWhole,
}: TopicProps & { readonly isWhole?: boolean }): ReactNode {
  const named = useNamed();
  const status = STATUS_OF[topic](moment);
  const { state, prefix, text } = status;
  const word = isWhole ? undefined : status.word;
  const faultIcon = moment.frame.replicas.some(({ behaviour }) => behaviour !== 'honest')
    ? VenetianMask
    : Zap;
  const Icon = topic === 'faults' && state === 'neutral' ? faultIcon : ICONS[state];
  return (
    <>
      <Icon size={16} />
      <span className="indicator-text">
        {prefix && !word && <span className="indicator-prefix">{prefix}</span>}
        {named(word ?? text)}
      </span>
    </>
  );
}
