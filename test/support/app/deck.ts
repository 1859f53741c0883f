/** The sandbox's store on the real engine, with the settings that its screen makes. */

import { placeNow } from '../../../src/app/routes/view-state.ts';
import { readCaption } from '../../../src/features/deck/ui/moment.ts';
import { coursePage } from './course.ts';

export function sandboxPage() {
  const page = coursePage();
  page.store.setState({ offersChoices: true, skipsRoutine: true, captioned: true });
  return page;
}

export type Page = ReturnType<typeof sandboxPage>;

/** All that a slide promises to restore. */
export async function describeScreen({ store, engine }: Page) {
  const state = store.getState();
  const { cursor } = state.frame;
  return {
    traceHash: await engine.traceHash(cursor),
    caption: readCaption(state),
    names: state.frame.names,
    // The caption shows whether the run rests.
    place: { ...placeNow(state), at: cursor, rests: undefined },
  };
}
