/** Reads the address of a lesson, and shows the lesson, the speaker's window or the handout. */
import { NotOpen } from '../../../course/frame/ui/frame.tsx';
import { placeIn } from '../../../course/frame/ui/lesson-place.ts';
import { SecondWindow } from '../../../course/lecture/ui/second-window.tsx';
import { Lesson } from '../../../course/lessons/ui/lesson.tsx';
import { useText } from '../../../course/path/ui/texts.ts';
import { routes } from '../../routes/routes.ts';
import { useHash } from '../../routes/use-route.ts';
import { lazyPart, NotLoaded } from '../../widgets/lazy-part.tsx';

const Speaker = lazyPart(
  () => import('../../../course/lecture/ui/speaker.tsx'),
  (module) => module.Speaker,
);
const Handout = lazyPart(
  () => import('../../../course/handout/ui/handout.tsx'),
  (module) => module.Handout,
);

export function LessonScreen() {
  const hash = useHash();
  const route = routes.lesson.read(hash);
  const text = useText('lesson', route?.ok ? route.value.lesson : '');
  if (text === 'failed') return <NotLoaded />;
  if (text === 'loading') return <NotOpen door="learn" what="lesson" problem={null} />;
  const place = placeIn(hash);
  if ('problem' in place) return <NotOpen door="learn" what="lesson" problem={place.problem} />;
  const key = JSON.stringify(place.ref);
  if (place.isHandout) return <Handout key={key} place={place} />;
  if (place.speaker !== undefined) return <Speaker key={key} place={place} hall={place.speaker} />;
  return <Lesson key={key} place={place} tool={place.presenting && <SecondWindow place={place} />} />;
}
