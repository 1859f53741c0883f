/** The day that the address and the handle ask for, and its run. */
import { useRef, useState } from 'react';
import { replaceAddress } from '../../../../app/routes/history.ts';
import { useRoute } from '../../../../app/routes/use-route.ts';
import { type AskState, useAsk } from '../../../../app/store/hooks/use-ask.ts';
import type { Day } from '../../model/day.ts';
import type { PlayedDay } from '../../model/outcome.ts';
import { marketCalls } from '../calls.ts';
import { marketRoute } from '../routes.ts';

export interface ChosenDay extends AskState<PlayedDay> {
  /** What the controls show. The figures show `value`, which may be an earlier run. */
  readonly wanted: Day;
  readonly choose: (change: Partial<Day>) => void;
  readonly drag: (rise: number) => void;
  readonly release: () => void;
}

export function useDay(): ChosenDay {
  const linked = useRoute(marketRoute).value;
  // Browsers limit how often the address may change, so it follows only when the handle is released.
  const [dragged, setDragged] = useState({ from: linked, rise: linked.rise });
  // A quick release can come before the last move is rendered.
  const unsaved = useRef<number | null>(null);
  const wanted = dragged.from === linked ? { ...linked, rise: dragged.rise } : linked;
  const [asked, ask] = useState<Day>(wanted);
  const answer = useAsk(marketRoute.hash(asked), (engine) => marketCalls(engine).day(asked));
  // One run is under way at a time, so prices that the handle has passed in the meantime are skipped.
  if (!answer.loading && marketRoute.hash(asked) !== marketRoute.hash(wanted)) ask(wanted);
  return {
    ...answer,
    wanted,
    choose: (change) => location.assign(marketRoute.hash({ ...wanted, ...change })),
    drag(rise) {
      unsaved.current = rise;
      setDragged({ from: linked, rise });
    },
    release() {
      if (unsaved.current !== null) replaceAddress(marketRoute.hash({ ...linked, rise: unsaved.current }));
      unsaved.current = null;
    },
  };
}
