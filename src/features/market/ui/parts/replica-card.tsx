/** One replica with its own result and its state hash. */
import type { LucideIcon } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import type { Digest, ReplicaId } from '../../../../core/kernel/ids.ts';
import { endpointName, shortDigest } from '../../../../core/text/names.ts';
import './parts.css';

interface ReplicaCardProps extends ComponentProps<'li'> {
  readonly replica: ReplicaId;
  readonly root: Digest | null;
  readonly standing: Standing | null;
}

export interface Standing {
  readonly name: string;
  readonly icon: LucideIcon;
  readonly look?: 'is-odd';
}

export function ReplicaCard({ replica, root, standing, children, ...rest }: ReplicaCardProps): ReactNode {
  return (
    <li className={`replica-books flex-line ${standing?.look ?? ''}`} {...rest}>
      <strong>{endpointName(replica)}</strong>
      <div>
        {children}
        {root !== null && (
          <small>
            <span>State hash</span> <code>{shortDigest(root)}</code>
          </small>
        )}
      </div>
      <span className="flex-column small-text">
        {standing && <standing.icon size="1.4em" />} {standing?.name}
      </span>
    </li>
  );
}
