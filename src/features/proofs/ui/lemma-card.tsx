/** One step of the argument in a few sentences, with a drawing of its groups. The formal part is folded. */
import type { ReactNode } from 'react';
import { LabCard } from '../../../app/lab/lab-page.tsx';
import { GroupsDrawing } from '../../../app/parts/groups-drawing.tsx';
import type { ProofSheet } from '../service/proof-sheet.ts';
import type { ShownLemma } from './lemmas.ts';
import { Formula, ModelText } from './model-text.tsx';
import { ScrollBox } from './scroll-box.tsx';
import { describeStatus, METHODS } from './words.ts';

interface LemmaCardProps {
  readonly sheet: ProofSheet;
  readonly lemma: ShownLemma;
  readonly lemmas: readonly ShownLemma[];
  readonly controls: ReactNode;
}

export function LemmaCard({ sheet, lemma, lemmas, controls }: LemmaCardProps): ReactNode {
  const isProved = lemma.status === 'proved';
  const conditions = sheet.conditions.filter(({ id }) => lemma.draws?.includes(id));
  const failing = conditions.filter(({ holds }) => !holds);
  const drawn = failing.length > 0 ? failing : conditions;
  return (
    <LabCard title={`${lemma.number}. ${lemma.title}`} className="safety-main" controls={controls}>
      <ScrollBox key={lemma.id} label="The argument for this lemma">
        {!isProved && <b>{describeStatus(lemma)}</b>}
        {failing.map(({ id, reason }) => (
          <p key={id} className="safety-argument">
            {reason}
          </p>
        ))}
        {failing.length === 0 && (
          <p className="safety-argument">
            {!isProved && 'With the paper’s rules, the argument is this. '}
            {lemma.argument}
          </p>
        )}
        {drawn.length > 0 && (
          <div className="safety-drawings">
            {drawn.map(({ id, groups }) => (
              <GroupsDrawing key={id} groups={groups} />
            ))}
          </div>
        )}
        {failing.length > 0 && (
          <p className="muted">A failed condition is not yet an attack. Only a run shows one.</p>
        )}
        <details className="safety-formal">
          <summary>Formula and premises</summary>
          <Premises lemma={lemma} lemmas={lemmas} />
          <ModelText model={sheet.model} dropped={sheet.question.without} />
        </details>
      </ScrollBox>
    </LabCard>
  );
}

function Premises({ lemma, lemmas }: Pick<LemmaCardProps, 'lemma' | 'lemmas'>): ReactNode {
  const used = lemmas.filter(({ id }) => lemma.uses.includes(id));
  const premises = [
    ...used.map(({ number, says }) => `Lemma ${number}: ${says}`),
    ...lemma.rules.map(({ rule }) => rule),
  ];
  return (
    <div className="safety-premises stack">
      <p>
        {lemma.says} <Formula text={lemma.formula} />
      </p>
      <p>{METHODS[lemma.by]}</p>
      {premises.length > 0 && <h3>What it rests on</h3>}
      <ul>
        {premises.map((premise) => (
          <li key={premise}>{premise}</li>
        ))}
      </ul>
    </div>
  );
}
