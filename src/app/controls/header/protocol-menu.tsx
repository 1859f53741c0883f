/** The menu of protocols. It opens another protocol, or runs that beside the open run. */

import { DropdownMenu } from 'radix-ui';
import type { ReactNode } from 'react';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { CatalogueEntry } from '../../../session/run/sources.ts';
import { CLASSICS } from '../../routes/protocols.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { withDefaultFirst } from './sections.ts';

const BESIDE = 'The same run and faults, side by side with';

interface ProtocolMenuProps {
  readonly catalogue: readonly CatalogueEntry[];
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
  /** Its button. */
  readonly children: ReactNode;
}

export function ProtocolMenu({ catalogue, children, ...openness }: ProtocolMenuProps) {
  const protocol = useUi((state) => state.info?.protocol ?? null);
  const { open, compareProtocol } = useActions();
  if (protocol === null) return null;
  const firsts = firstOfEach(catalogue);
  const classics = firsts.filter(({ solves = 'log' }) => solves !== 'log');
  const alike = firsts.filter(
    (entry) => entry.protocol !== protocol.id && (entry.solves ?? 'log') === (protocol.solves ?? 'log'),
  );
  return (
    <DropdownMenu.Root modal={false} {...openness}>
      <DropdownMenu.Trigger asChild>{children}</DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className="pop hdr-protocols" align="start" sideOffset={4} collisionPadding={8}>
          <DropdownMenu.RadioGroup
            value={protocol.id}
            onValueChange={(id) => {
              const first = firsts.find((entry) => entry.protocol === id);
              if (first !== undefined && id !== protocol.id) void open({ kind: 'catalogue', id: first.id });
            }}
          >
            {firsts.filter((entry) => !classics.includes(entry)).map(renderChoice)}
            {classics.length > 0 && (
              <DropdownMenu.Label className="hdr-beside">{CLASSICS}</DropdownMenu.Label>
            )}
            {classics.map(renderChoice)}
          </DropdownMenu.RadioGroup>
          <DropdownMenu.Group>
            {alike.length > 0 && <DropdownMenu.Label className="hdr-beside">{BESIDE}</DropdownMenu.Label>}
            {alike.map((entry) => (
              <DropdownMenu.Item key={entry.protocol} onSelect={() => void compareProtocol(entry.protocol)}>
                {entry.protocolTitle ?? entry.protocol}
              </DropdownMenu.Item>
            ))}
          </DropdownMenu.Group>
          <DropdownMenu.Label className="hdr-beside hint">{protocol.paper}</DropdownMenu.Label>
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

function renderChoice({ protocol, protocolTitle = protocol, title }: CatalogueEntry) {
  return (
    <DropdownMenu.RadioItem key={protocol} value={protocol} title={`Opens “${title}”`}>
      <strong>{protocolTitle}</strong>
    </DropdownMenu.RadioItem>
  );
}

/** The scenario on which each protocol opens, in the catalogue's order. */
function firstOfEach(catalogue: readonly CatalogueEntry[]): readonly CatalogueEntry[] {
  const byProtocol = groupBy(catalogue, ({ protocol }) => protocol);
  return [...byProtocol.values()].flatMap((entries) => withDefaultFirst(entries).slice(0, 1));
}
