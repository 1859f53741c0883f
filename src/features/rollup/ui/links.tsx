/** The tabs of the rollup's three pages. */
import { rollupParts } from '../text/compared.ts';
import { route } from './route.ts';

export function Links({ here }: { readonly here: keyof typeof rollupParts }) {
  return (
    <nav className="flex-row" aria-label="More about rollups">
      {Object.entries(rollupParts).map(([part, name]) => (
        <a
          key={part}
          className={part === here ? 'button' : 'button quiet'}
          aria-current={part === here ? 'page' : undefined}
          href={part === here ? location.hash : route.hash({ part: part || undefined })}
        >
          {name}
        </a>
      ))}
    </nav>
  );
}
