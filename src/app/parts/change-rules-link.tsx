/** The link from a protocol's listing to the sandbox, where it stands beside the protocol's default run. */
import type { ReactNode } from 'react';
import { scenarioHash } from '../routes/scenario-hash.ts';
import { useCatalogue } from '../store/hooks/use-catalogue.ts';

interface ChangeRulesProps {
  /** It must not change. */
  readonly protocol: string;
  readonly className?: string;
}

export function ChangeRulesLink({ protocol, className }: ChangeRulesProps): ReactNode {
  const run = useCatalogue(true, protocol)?.find(({ isDefault }) => isDefault);
  const href = run ? `${scenarioHash(protocol, run.id)}&open=algorithm` : `#/${protocol}?open=algorithm`;
  return (
    <a className={className} href={href}>
      Change these rules in the sandbox
    </a>
  );
}
