/** Progress does not follow a site to its new address. */
import type { ReactNode } from 'react';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { Button } from '../../../../app/widgets/button.tsx';

export function MovedAdvice({ children }: { readonly children: ReactNode }): ReactNode {
  const page = usePage();
  const save = async (): Promise<void> => (await import('./open-file.ts')).saveProgress(page);
  return (
    <>
      <p>
        Your progress stays at this address, so export it first, and import it under Learn at the new one.
      </p>
      <div className="actions">
        <Button look="primary" onClick={() => void save()}>
          Export my progress
        </Button>
        {children}
      </div>
    </>
  );
}
