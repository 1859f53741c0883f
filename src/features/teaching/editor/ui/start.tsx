/** The ways to begin a draft, and the drafts of this browser. */

import { Trash2 } from 'lucide-react';
import { SANDBOX } from '../../../../app/routes/screens.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { Button } from '../../../../app/widgets/button.tsx';
import { EmptyState } from '../../../../app/widgets/empty-state.tsx';
import { sentenceCase, wholeSentence } from '../../../../core/text/names.ts';
import { deleteDraft, draftHash, useAllDrafts } from '../../../course/path/ui/drafts.ts';
import { KeptWhere } from '../../../course/path/ui/kept-where.tsx';
import { PickFile } from '../../../course/path/ui/pick-file.tsx';
import { routes } from '../../../course/path/ui/routes.ts';
import { decks, useSavedDecks } from '../../../deck/ui/decks.ts';
import { deckRoute } from '../../../deck/ui/route.ts';
import { ToolCard, ToolScreen } from '../../tools/ui/tool-screen.tsx';
import { kindOfDraft, parseLanguage, parseTitle } from '../model/places.ts';
import { builtInChoices, Choose } from './choose.tsx';

export function Start({ problem }: { readonly problem: string | null }) {
  const open = (text: string) => location.assign(draftHash(text));
  return (
    <ToolScreen
      title="Write your own"
      says="A lesson, a challenge or a course is a short text file, which your students get as a link."
    >
      {problem !== null && <Alert text={wholeSentence(problem)} />}
      <div className="cards large">
        <ToolCard figure="run" title="Start from a run">
          <p className="flex-fill">
            Cause some faults in the sandbox. Then press “Teach with it” to make a challenge or slides of
            them.
          </p>
          <div className="actions">
            <a className="button primary" href={SANDBOX}>
              Go to the sandbox
            </a>
          </div>
        </ToolCard>
        <ToolCard figure="file" title="Start from an example">
          <p className="flex-fill">
            Edit a short example. A course combines lessons and challenges with your own introduction.
          </p>
          <div className="actions">
            {(['lesson', 'challenge', 'course'] as const).map((example) => (
              <a key={example} className="button" href={routes.write.hash({ example })}>
                New {example}
              </a>
            ))}
          </div>
        </ToolCard>
        <ToolCard figure="copy" title="Start from a copy">
          <p className="flex-fill">
            Edit or translate a built-in lesson or challenge, or continue with a file that you saved.
          </p>
          <div className="actions">
            <Choose label="Copy a built-in one" choices={builtInChoices((_, { text }) => open(text))} />
            <PickFile label="Open a file" onText={open} />
          </div>
        </ToolCard>
      </div>
      <Drafts />
    </ToolScreen>
  );
}

function Drafts() {
  const texts = useAllDrafts().map(({ id, text }) => ({
    title: parseTitle(text),
    kind: kindOfDraft(text),
    language: parseLanguage(text),
    hash: routes.write.hash({ draft: id }),
    remove: () => deleteDraft(id),
  }));
  const recorded = useSavedDecks().map(({ id, title }) => ({
    title,
    kind: 'deck',
    language: undefined,
    hash: deckRoute.hash({ draft: id }),
    remove: () => decks.remove(id),
  }));
  const drafts = [...recorded, ...texts];
  return (
    <section className="surface box">
      <h2>Your drafts in this browser</h2>
      {drafts.length === 0 ? (
        <EmptyState>You have no drafts yet. Start one above, and it will appear here.</EmptyState>
      ) : (
        <p className="hint">
          <KeptWhere what="A draft" isMade /> Save important drafts as files.
        </p>
      )}
      <ul className="write-drafts">
        {drafts.map(({ title, kind, language, hash, remove }) => (
          <li key={hash} className="actions">
            <a className="flex-fill" href={hash} lang={language}>
              {title}
            </a>
            <span className="pill">{sentenceCase(kind)}</span>
            <Button
              look="quiet"
              aria-label={`Delete ${title}`}
              onClick={() => confirm(`Delete the draft “${title}”?`) && remove()}
            >
              <Trash2 size={16} /> Delete
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
