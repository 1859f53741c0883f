/** The slides of the open deck, and below them the fields and the commands of the selected one. */
import { ArrowLeft, ArrowRight, ListOrdered, Plus, Presentation, Trash2, Undo2, X } from 'lucide-react';
import { type DragEvent, type ReactNode, useEffect, useRef } from 'react';
import { BLOCKED, fullText, useLocalTrouble } from '../../../app/storage/local.ts';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { Alert } from '../../../app/widgets/alert.tsx';
import { Button, IconButton } from '../../../app/widgets/button.tsx';
import { Checkbox } from '../../../app/widgets/fields/checkbox.tsx';
import { Select } from '../../../app/widgets/fields/select.tsx';
import { useSize } from '../../../app/widgets/use-size.ts';
import { formatCount } from '../../../core/text/names.ts';
import {
  DECK_LIMITS,
  type Deck,
  hasStoryHeadline,
  type Slide,
  type SlidePicture,
  shortenTitle,
} from '../model/deck.ts';
import { addMoment, removeSlide, replaceSlide, showSlide, togglePresenting } from './actions.ts';
import { decks, editSlide, moveSlide, undoEdit, useLastEdit, useMistakes, useRecentDecks } from './decks.ts';
import { deckRoute } from './route.ts';
import { ShareDeck } from './share.tsx';
import { addStorySlides } from './story-slides.ts';
import { NO_DECK, useTab } from './tab.ts';
import { useSharedText } from './use-shared-text.ts';

const DRAGGED_SLIDE = 'application/x-slide';
const MAX_MISTAKES = 3;

const PICTURES: readonly (readonly [SlidePicture | '', string])[] = [
  ['', 'Picture as recorded'],
  ['ring', 'The ring'],
  ['log', 'The log'],
  ['both', 'Ring and log'],
  ['diagram', 'The diagram'],
];

interface StripProps {
  readonly deck: Deck;
  readonly index: number;
}

export function Strip({ deck, index }: StripProps): ReactNode {
  const page = usePage();
  const id = useTab((tab) => tab.id ?? undefined);
  const isSaved = decks.useEntries((all) => id !== undefined && id in all);
  const slide = deck.slides[index];
  return (
    <section className="deck-strip surface" aria-label="Deck">
      {slide === undefined ? <Invitation /> : <Slides deck={deck} index={index} />}
      <div className="deck-commands">
        <Button
          look="deck-story"
          title="Add a slide for each turning point of this run"
          onClick={() => void addStorySlides(page)}
        >
          <ListOrdered size={16} /> <span>Make slides of it</span>
        </Button>
        <Button title="Add this moment (m)" onClick={() => void addMoment(page)}>
          <Plus size={16} /> <span>Add this moment</span>
        </Button>
        <Button title="Present (l)" onClick={() => void togglePresenting(page)}>
          <Presentation size={16} /> <span>Present</span>
        </Button>
        <IconButton
          look="quiet"
          icon={X}
          label="Close the deck"
          title={isSaved ? 'Close the deck. You can open it again under “Teach with it”.' : 'Close the deck'}
          onClick={() => useTab.setState(NO_DECK)}
        />
      </div>
      <div className="deck-editor">
        {slide !== undefined && <SlideEditor slide={slide} index={index} count={deck.slides.length} />}
        <UndoButton />
        {slide !== undefined && (
          <>
            <ShareDeck deck={deck} />
            <a className="button quiet" href={deckRoute.hash({ draft: id, handout: 1 })}>
              Handout
            </a>
          </>
        )}
      </div>
      <Warnings />
    </section>
  );
}

function Invitation(): ReactNode {
  const recent = useRecentDecks();
  return (
    <p className="deck-invitation muted">
      Play a run, and add each moment at which you want to stop. {recent.length > 0 && 'Or continue with:'}
      {recent.map(({ id, title, slides }) => (
        <a key={id} href={deckRoute.hash({ draft: id })}>
          {title} ({formatCount(slides.length, 'slide')})
        </a>
      ))}
    </p>
  );
}

function Slides({ deck, index: selected }: StripProps): ReactNode {
  const page = usePage();
  const list = useRef<HTMLOListElement>(null);
  const width = useSize(list)?.width;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a narrower list may cut the selected slide off.
  useEffect(() => {
    list.current?.children[selected]?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [selected, width]);
  const drop = ({ dataTransfer }: DragEvent, to: number): void => {
    if (dataTransfer.types.includes(DRAGGED_SLIDE))
      moveSlide(Number(dataTransfer.getData(DRAGGED_SLIDE)), to);
  };
  return (
    <ol className="deck-slides" aria-label="Slides" ref={list}>
      {deck.slides.map(({ title = '', headline, note, hide, link }, index) => (
        <li
          // biome-ignore lint/suspicious/noArrayIndexKey: slides have no id, and two may be equal.
          key={index}
          draggable
          onDragStart={({ dataTransfer }) => dataTransfer.setData(DRAGGED_SLIDE, String(index))}
          onDragOver={(drag) => drag.preventDefault()}
          onDrop={(drag) => drop(drag, index)}
        >
          <button
            type="button"
            className="bare"
            title={headline || title || note}
            aria-current={index === selected}
            onClick={() => void showSlide(page, index)}
          >
            <strong>
              {index + 1}
              {hide && <span title="The class predicts">?</span>}
            </strong>{' '}
            <span>
              {link === ''
                ? 'Broken slide'
                : headline || shortenTitle(title, deck.slides[index - 1]?.title ?? '') || note}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}

interface SlideEditorProps {
  readonly slide: Slide;
  readonly index: number;
  readonly count: number;
}

function SlideEditor({ slide, index, count }: SlideEditorProps): ReactNode {
  const page = usePage();
  const name = `slide ${index + 1}`;
  const noteField = useRef<HTMLTextAreaElement>(null);
  useSharedText(noteField, slide.note ?? '');
  // Typing replaces the story's line, which the lecturer has not written.
  const iconButton = (label: string) => ({ look: 'quiet', label, title: label });
  return (
    <>
      <label className="deck-headline flex-line">
        Headline
        <input
          className="input"
          maxLength={DECK_LIMITS.titleCharacters}
          aria-label={`Your headline for ${name}`}
          placeholder="Your own words above the caption"
          value={slide.headline ?? ''}
          onFocus={({ target }) => hasStoryHeadline(slide) && target.select()}
          onChange={({ target }) =>
            editSlide(`the headline of ${name}`, index, { headline: target.value }, true)
          }
          onKeyDown={({ key, currentTarget }) => ['Escape', 'Enter'].includes(key) && currentTarget.blur()}
        />
      </label>
      <textarea
        ref={noteField}
        className="input"
        rows={1}
        maxLength={DECK_LIMITS.noteCharacters}
        aria-label={`Your note for ${name}`}
        placeholder="Your note for the speaker"
        onInput={({ currentTarget }) =>
          editSlide(`the note of ${name}`, index, { note: currentTarget.value }, true)
        }
        onKeyDown={({ key, currentTarget }) => key === 'Escape' && currentTarget.blur()}
      />
      <Select
        title="The slide’s picture"
        aria-label={`The picture of ${name}`}
        value={slide.picture ?? ''}
        options={PICTURES}
        onChange={(picture) => editSlide(`the picture of ${name}`, index, { picture: picture || undefined })}
      />
      <Checkbox
        label="Let the class predict"
        checked={slide.hide === true}
        onChange={(hide) => editSlide(`the prediction of ${name}`, index, { hide })}
      />
      <IconButton
        {...iconButton(`Move ${name} earlier`)}
        icon={ArrowLeft}
        aria-disabled={index === 0}
        onClick={() => moveSlide(index, index - 1)}
      />
      <IconButton
        {...iconButton(`Move ${name} later`)}
        icon={ArrowRight}
        aria-disabled={index === count - 1}
        onClick={() => moveSlide(index, index + 1)}
      />
      <Button
        look="quiet"
        title={`Replace ${name} with this moment`}
        onClick={() => void replaceSlide(page, index)}
      >
        Replace
      </Button>
      <IconButton {...iconButton(`Remove ${name}`)} icon={Trash2} onClick={() => removeSlide(index)} />
    </>
  );
}

function UndoButton(): ReactNode {
  const edit = useLastEdit();
  if (edit === undefined) return null;
  const label = `Undo ${edit}`;
  return <IconButton look="quiet" icon={Undo2} label={label} title={label} onClick={undoEdit} />;
}

function Warnings(): ReactNode {
  const mistakes = useMistakes();
  const trouble = useLocalTrouble();
  const more = mistakes.length - MAX_MISTAKES;
  const sentences = [
    ...mistakes.slice(0, MAX_MISTAKES),
    ...(more > 0 ? [`There are mistakes in ${more} more.`] : []),
    ...(trouble ? [`${trouble === 'full' ? fullText('decks') : BLOCKED}, so save yours as a file.`] : []),
  ];
  return sentences.length > 0 && <Alert text={sentences.join(' ')} />;
}
