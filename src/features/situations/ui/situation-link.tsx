/** The way to a situation from the sandbox's list of scenarios. */

import { PencilLine } from 'lucide-react';
import type { ReactNode } from 'react';
import { useUi } from '../../../app/store/hooks/use-store.ts';
import { situationProtocols } from './protocols.ts';

export function SituationLink(): ReactNode {
  const info = useUi((state) => state.info);
  const protocol = situationProtocols.find(({ id }) => id === info?.protocol.id) ?? situationProtocols[0];
  return (
    <a className="button primary" href={`#/situation/${protocol?.id}`}>
      <PencilLine size={16} /> Set up your own situation
    </a>
  );
}
