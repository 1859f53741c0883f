/** Reads the address of a lesson, and shows the lesson, the speaker's window or the handout. */

import { UnknownAddress } from '../../../../app/routes/unknown-address.ts';
import { useHash, useReadRoute } from '../../../../app/routes/use-route.ts';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { lazyPart, NotLoaded } from '../../../../app/widgets/lazy-part.tsx';
import { NotOpen } from '../../frame/ui/frame.tsx';
import { parseLessonPlace } from '../../frame/ui/lesson-place.ts';
import { cuesFromLesson } from '../../lecture/ui/lesson-cues.ts';
import { Presenter } from '../../lecture/ui/presenter.tsx';
import { Lesson } from '../../lessons/ui/lesson.tsx';
import { NOT_BUILT_IN } from '../../path/ui/linked.ts';
import { routes, SANDBOX_LECTURE } from '../../path/ui/routes.ts';
import { useText } from '../../path/ui/texts.ts';

const NotesSpeaker = lazyPart(() => import('../../lecture/ui/speaker.tsx'), 'NotesSpeaker');
const LessonSpeaker = lazyPart(() => import('../../lecture/ui/speaker.tsx'), 'LessonSpeaker');
const Handout = lazyPart(() => import('../../handout/ui/handout.tsx'), 'Handout');

export function LessonScreen() {
  const page = usePage();
  const hash = useHash();
  const route = useReadRoute(routes.lesson);
  const asked = route?.ok ? route.value : undefined;
  const text = useText('lesson', asked?.lesson, asked?.file);
  if (text === 'failed') return <NotLoaded />;
  if (text === 'loading') return <NotOpen navPage="learn" what="lesson" problem={null} />;
  if (route?.ok && route.value.lesson === SANDBOX_LECTURE && route.value.speaker !== undefined)
    return <NotesSpeaker hall={route.value.speaker} />;
  const place = parseLessonPlace(hash);
  if (place === NOT_BUILT_IN || (!route?.ok && !hash.includes('?'))) return <UnknownAddress />;
  if ('problem' in place) return <NotOpen navPage="learn" what="lesson" problem={place.problem} />;
  const key = JSON.stringify(place.ref);
  if (place.isHandout) return <Handout key={key} place={place} />;
  if (place.speaker !== undefined) return <LessonSpeaker key={key} place={place} hall={place.speaker} />;
  const presenter = place.presenting && <Presenter cues={cuesFromLesson(page, place)} />;
  return <Lesson key={key} place={place} tool={presenter} />;
}
