/** The sentence above the picture. */
import { useUi } from '../store/hooks/use-store.ts';

export function Caption() {
  const sentence = useUi((state) => state.landed?.line?.sentence);
  return <p className="caption">{sentence}</p>;
}
