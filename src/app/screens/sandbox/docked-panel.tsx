/**
 * A panel at one edge of the page. It folds to a rail with its name, and its size can be changed with the
 * pointer or the arrow keys.
 */
import { ChevronDown, ChevronLeft, ChevronRight, ChevronUp } from 'lucide-react';
import {
  type ReactNode,
  type PointerEvent as ReactPointerEvent,
  type RefObject,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
} from 'react';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { SIZE_LIMITS } from '../../store/state/preferences.ts';
import { onArrows } from '../../widgets/arrows.ts';
import { useMedia } from '../../widgets/use-media.ts';

type Dock = keyof typeof SIZE_LIMITS;

interface DockedPanelProps {
  readonly name: Dock;
  readonly title: string;
  /** Text on the rail; by default the title. */
  readonly rail?: string;
  readonly edge: 'left' | 'right' | 'bottom';
  readonly children: ReactNode;
}

const ICONS = {
  left: { fold: ChevronLeft, open: ChevronRight },
  right: { fold: ChevronRight, open: ChevronLeft },
  bottom: { fold: ChevronDown, open: ChevronUp },
} as const;

export function DockedPanel({ name, title, rail, edge, children }: DockedPanelProps) {
  const open = useUi((state) => state.panels[name]);
  const size = useUi((state) => state.sizes[name]);
  const stacked = useMedia('(max-width: 760px)');
  const swapped = useUi((state) => state.swapped) && edge === 'bottom';
  const { setPanel } = useActions();
  const [body, heading] = [useId(), useId()];
  const toggle = useKeptFocus(open);
  const area = useRef<HTMLElement>(null);
  useInSight(area, open && stacked);
  const Icon = ICONS[edge][open ? 'fold' : 'open'];
  if (!open) {
    return (
      <div className={`area-${name}`}>
        <button
          ref={toggle}
          type="button"
          className={`rail ${edge === 'bottom' ? 'foot' : 'side'}`}
          aria-expanded={false}
          onClick={() => setPanel(name, true)}
        >
          <Icon size={16} aria-hidden="true" /> <span>{rail ?? title}</span>
        </button>
      </div>
    );
  }
  // The timeline's height is set in the page's grid, because it has to give way to the stage.
  const extent = stacked || edge === 'bottom' ? undefined : { width: size };
  return (
    <section ref={area} className={`area-${name}`} style={extent} aria-labelledby={heading}>
      <div className="panel">
        <div className="panel-head">
          <h2 id={heading}>{title}</h2>
          <button
            ref={toggle}
            type="button"
            className="button quiet icon"
            aria-label={`Fold ${title}`}
            title={`Fold ${title}`}
            aria-expanded={true}
            aria-controls={body}
            onClick={() => setPanel(name, false)}
          >
            <Icon size={16} aria-hidden="true" />
          </button>
        </div>
        <div className="panel-body" id={body}>
          {children}
        </div>
      </div>
      {!stacked && !swapped && <Resizer name={name} title={title} edge={edge} size={size} />}
    </section>
  );
}

/** Time after which the reader has probably started to read, so the page must not scroll any more. */
const SETTLED_AFTER_MS = 2000;

/**
 * On a phone a panel opens below the window. The page scrolls until its head is in the upper third. It does
 * not if the panel opens before the run, as on the page of a protocol, which begins at its top.
 */
function useInSight(area: RefObject<HTMLElement | null>, stacked: boolean): void {
  const { store } = usePage();
  const wasOpen = useRef(stacked);
  useEffect(() => {
    const opened = stacked && !wasOpen.current;
    wasOpen.current = stacked;
    const panel = area.current;
    if (!opened || panel === null || store.getState().frame === null) return;
    const rise = () => {
      const { top } = panel.getBoundingClientRect();
      const third = window.innerHeight / 3;
      if (top > third) window.scrollBy({ top: top - third });
    };
    // The panel grows when its content has loaded; only then the page can scroll that far.
    const growth = new ResizeObserver(rise);
    growth.observe(panel);
    const timer = setTimeout(() => growth.disconnect(), SETTLED_AFTER_MS);
    return () => {
      clearTimeout(timer);
      growth.disconnect();
    };
  }, [area, stacked, store]);
}

/** The rail and the fold button replace each other, so the focus moves from one to the other. */
function useKeptFocus(open: boolean) {
  const button = useRef<HTMLButtonElement>(null);
  const wasOpen = useRef(open);
  const had = useRef(false);
  // During rendering the old button still exists and may have the focus.
  if (wasOpen.current !== open) had.current = button.current !== null && isFocused(button.current);
  useLayoutEffect(() => {
    if (wasOpen.current !== open && had.current) button.current?.focus();
    wasOpen.current = open;
    had.current = false;
  }, [open]);
  return button;
}

function isFocused(element: Element): boolean {
  return element.ownerDocument.activeElement === element;
}

interface ResizerProps {
  readonly name: Dock;
  readonly title: string;
  readonly edge: 'left' | 'right' | 'bottom';
  readonly size: number;
}

const KEY_STEP = 16;

function Resizer({ name, title, edge, size }: ResizerProps) {
  const { setSize } = useActions();
  const [min, max] = SIZE_LIMITS[name];
  const set = (next: number) => setSize(name, Math.min(max, Math.max(min, next)));
  const grows = edge === 'left' ? 1 : -1;
  const onPointerDown = (down: ReactPointerEvent<HTMLElement>) => {
    const bar = down.currentTarget;
    const start = edge === 'bottom' ? down.clientY : down.clientX;
    bar.setPointerCapture(down.pointerId);
    const onMove = (move: PointerEvent) =>
      set(size + grows * ((edge === 'bottom' ? move.clientY : move.clientX) - start));
    const onUp = () => {
      bar.removeEventListener('pointermove', onMove);
      bar.removeEventListener('pointerup', onUp);
    };
    bar.addEventListener('pointermove', onMove);
    bar.addEventListener('pointerup', onUp);
  };
  const grow = (by: number) => set(size + grows * by * KEY_STEP);
  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr cannot be dragged.
    <div
      className={`resizer ${edge === 'bottom' ? 'horizontal' : 'vertical'}`}
      role="separator"
      aria-label={`Size of ${title}`}
      aria-orientation={edge === 'bottom' ? 'horizontal' : 'vertical'}
      aria-valuemin={min}
      aria-valuemax={max}
      aria-valuenow={size}
      tabIndex={0}
      onPointerDown={onPointerDown}
      onKeyDown={onArrows(edge === 'bottom' ? { y: grow } : { x: grow })}
    />
  );
}
