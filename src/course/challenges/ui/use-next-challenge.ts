/** The button that leads on from a solved challenge. Their order needs all files, so it loads only then. */
import { useMemo } from 'react';
import { routes } from '../../../app/routes/routes.ts';
import { useResolved } from '../../../app/widgets/use-resolved.ts';
import type { Press } from '../../frame/ui/frame.tsx';

const ALL = '#/challenges';

export function useNextChallenge(id: string, isSolved: boolean): Press {
  const hash = useMemo(() => (isSolved ? hashAfter(id).catch(() => ALL) : null), [id, isSolved]);
  return {
    label: useResolved(hash, '') === ALL ? 'All challenges' : 'Next challenge',
    act: () => void hash?.then((found) => location.assign(found)),
  };
}

async function hashAfter(id: string): Promise<string> {
  const { challenges } = await import('./built-in.ts');
  const next = challenges.find((_, at) => challenges[at - 1]?.id === id);
  return next === undefined ? ALL : routes.challenge.hash({ id: next.id });
}
