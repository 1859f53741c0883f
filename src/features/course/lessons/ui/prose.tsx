/** The sentences of a lesson. Letters of values are chips, and new terms are bold and explain themselves. */

import { Fragment, type ReactNode, useState } from 'react';
import { formsOf, lookUpTerm } from '../../../../app/format/terms.ts';
import { GlossaryWord, Told } from '../../../../app/parts/term.tsx';
import { ValueChip } from '../../../../app/parts/value-chip.tsx';
import { useCluster } from '../../../../app/store/hooks/use-cluster.ts';
import { useNamed } from '../../../../app/widgets/names.ts';
import { registerTips } from '../../../../app/widgets/tips.ts';
import { TextWithNames } from '../../picture/ui/named.tsx';
import { findLetters, findTerm, keepFormulasWhole, type Word } from '../../script/model/caption.ts';
import type { Shot } from '../model/played.ts';

interface NewTerm extends Word {
  /** Its entry in the glossary. */
  readonly title: string;
}

interface ProseProps {
  readonly text: string;
  readonly terms?: readonly NewTerm[];
  /** The language of the terms. Their definitions are English. */
  readonly language?: string | undefined;
  /** True if the picture shows what it says, so that its names point into the picture. */
  readonly isCurrent?: boolean;
}

export function Prose({ text, terms = [], language, isCurrent = false }: ProseProps): ReactNode {
  const named = useNamed();
  const whole = keepFormulasWhole(text);
  const words: readonly (Word | NewTerm)[] = [...terms, ...findLetters(text)].sort((a, b) => a.at - b.at);
  const drawPart = (part: string, at: number, face?: ReactNode): ReactNode =>
    isCurrent ? <TextWithNames key={at} text={part} at={at} face={face} /> : (face ?? named(part));
  const draw = ({ length }: string, start: number): ReactNode => {
    const parts: ReactNode[] = [];
    let end = start;
    for (const found of words) {
      const { word, at } = found;
      if (at < end || at >= start + length) continue;
      // A line may break after a chip or a term, so each keeps the punctuation that follows it.
      const [stop = ''] = /^(?:[’']s)?[.,:;?!”)]*/.exec(whole.slice(at + word.length)) ?? [];
      parts.push(
        drawPart(whole.slice(end, at), end),
        <span key={`word ${at}`} className="term-and-stop">
          {'title' in found ? (
            <BoldTerm {...found} language={language} isCurrent={isCurrent} />
          ) : (
            drawPart(word, at, <ValueChip name={word} />)
          )}
          {stop}
        </span>,
      );
      end = at + word.length + stop.length;
    }
    return <Fragment key={start}>{[...parts, drawPart(whole.slice(end, start + length), end)]}</Fragment>;
  };
  return isCurrent && terms.length === 0 ? <Told text={text} most={1} plain={draw} /> : draw(text, 0);
}

type BoldTermProps = NewTerm & Pick<ProseProps, 'language' | 'isCurrent'>;

function BoldTerm({ word, title, language, isCurrent }: BoldTermProps): ReactNode {
  const [meaning, setMeaning] = useState('');
  const run = useCluster();
  const lookUp = (): Promise<string> => lookUpTerm(title, run);
  const load = (): void => void lookUp().then(setMeaning);
  const content = isCurrent ? <GlossaryWord word={word} lookUp={lookUp} /> : word;
  // Earlier text has no Tab stops, so that the keyboard reaches the question at once. F2 opens its terms.
  return (
    <b
      ref={(element) => registerTips(element, () => (isCurrent ? [] : [{ read: lookUp }]))}
      lang="en"
      title={isCurrent ? undefined : meaning}
      onPointerEnter={load}
    >
      {language ? <span lang={language}>{content}</span> : content}
    </b>
  );
}

/** For each paragraph of a step, the terms that it is the first to say. */
export function findNewTerms(
  titles: readonly string[],
  shots: readonly Shot[],
): (shot: Shot) => readonly NewTerm[] {
  const found = titles.flatMap((title) => {
    const forms = formsOf(title);
    const shot = shots.find(({ caption }) => findTerm(caption, forms));
    const word = shot && findTerm(shot.caption, forms);
    return word ? [{ ...word, title, shot }] : [];
  });
  return (shot) => found.filter((term) => term.shot === shot);
}
