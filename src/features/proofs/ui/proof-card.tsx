/** The outline of the proof, with the solver's result for each lemma. It can show the algorithm instead. */
import { CircleCheck, CircleHelp, CircleMinus, CircleX, Lightbulb } from 'lucide-react';
import type { ReactNode } from 'react';
import { ListingView } from '../../../app/algorithm/listing-view.tsx';
import { LabCard } from '../../../app/lab/lab-page.tsx';
import { replaceAddress } from '../../../app/routes/history.ts';
import { abouts } from '../../../app/routes/protocols.ts';
import { Button, LinkButton } from '../../../app/widgets/button.tsx';
import type { ProofQuestion } from '../../../core/proof/proof.ts';
import type { ProofSheet } from '../service/proof-sheet.ts';
import { hasIdea, IDEA, isChanged, type ShownLemma } from './lemmas.ts';
import { type ProofView, proofHash } from './route.ts';
import { ScrollBox } from './scroll-box.tsx';
import { describeStatus, SCOPE } from './words.ts';

const ICONS = {
  proved: CircleCheck,
  failed: CircleX,
  unknown: CircleHelp,
  unsupported: CircleMinus,
} as const;

interface ProofCardProps {
  readonly sheet: ProofSheet;
  readonly view: ProofView;
  readonly lemmas: readonly ShownLemma[];
  readonly chosenId: string;
  readonly onChoose: (lemma: string) => void;
}

export function ProofCard(props: ProofCardProps): ReactNode {
  const { sheet, view } = props;
  const showsRules = view.show === 'rules';
  const otherView: ProofView = { ...view, show: showsRules ? undefined : 'rules' };
  const toggle = (
    <Button look="safety-toggle" onClick={() => replaceAddress(proofHash(sheet.question, otherView))}>
      {showsRules ? 'Show the lemmas' : 'Change the rules'}
    </Button>
  );
  const restore = (): void => {
    document.querySelector<HTMLElement>('.safety-toggle')?.focus();
    ask({ ...sheet.question, without: [], own: {} }, view.show);
  };
  return (
    <LabCard
      title={showsRules ? 'The algorithm' : 'The proof'}
      note={showsRules && 'Change a number, or strike out a phrase.'}
      className={showsRules ? 'safety-rules' : 'safety-outline'}
      controls={toggle}
    >
      {showsRules ? <Rules sheet={sheet} /> : <Outline {...props} />}
      {isChanged(sheet) && <LinkButton onClick={restore}>Restore the paper’s rules</LinkButton>}
    </LabCard>
  );
}

/** A new question starts without a chosen lemma. */
function ask(question: ProofQuestion, show: ProofView['show']): void {
  replaceAddress(proofHash(question, { show }));
}

function Outline({ sheet, lemmas, chosenId, onChoose }: ProofCardProps): ReactNode {
  const choose = (id: string): void => {
    onChoose(id);
    document.querySelector('.safety-main')?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <ScrollBox label="List of lemmas">
      <ol className="safety-lemmas flex-column">
        {hasIdea(sheet) && (
          <li>
            <button
              type="button"
              className="bare"
              aria-pressed={chosenId === IDEA}
              onClick={() => choose(IDEA)}
            >
              <Lightbulb size="1.4em" /> The idea
            </button>
          </li>
        )}
        {lemmas.map((lemma) => {
          const Icon = ICONS[lemma.status];
          return (
            <li key={lemma.id} data-lemma={lemma.id} data-result={lemma.status}>
              <button
                type="button"
                className="bare"
                aria-pressed={lemma.id === chosenId}
                onClick={() => choose(lemma.id)}
              >
                <Icon size="1.4em" />
                <span>
                  <b>{lemma.number}.</b> {lemma.title}{' '}
                  <span className="visually-hidden">{describeStatus(lemma)}</span>
                </span>
              </button>
            </li>
          );
        })}
      </ol>
      <details>
        <summary>What the proof leaves out</summary>
        {SCOPE} {sheet.model.outside.join(' ')}
      </details>
    </ScrollBox>
  );
}

/** The solver's results are stored for one dropped rule at a time, so each change restores the last rule. */
function Rules({ sheet }: Pick<ProofCardProps, 'sheet'>): ReactNode {
  const { question, listing, thresholds, rules, replicas } = sheet;
  const setThreshold = (name: string, size: number): void =>
    ask({ ...question, without: [], replicas, own: { ...question.own, [name]: size } }, 'rules');
  return (
    <ScrollBox label="List of rules" reveals={`[data-rule="${question.without[0]}"]`}>
      <ListingView
        listing={listing}
        paperUrl={abouts.get(question.protocol)?.url}
        thresholds={thresholds}
        dropped={question.without}
        canStrike={(bug) => rules.some(({ id }) => id === bug)}
        onStrike={(bug, isStruck) => ask({ ...question, without: isStruck ? [bug] : [] }, 'rules')}
        steppers={{ max: replicas, onChange: setThreshold }}
      />
    </ScrollBox>
  );
}
