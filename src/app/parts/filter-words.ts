/** The choices of the filter that search and diagram share, and the words for what is chosen. */
import { type DisplayNames, parseEndpoint } from '../../core/kernel/ids.ts';
import { applyNames, replicaName } from '../../core/text/display-names.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { visibleMessageStyles } from '../format/messages.ts';
import { endpointName } from '../format/names.ts';
import { type Filter, type FilterPart, parseSlot } from '../store/state/filter.ts';

/** The parts of a filter, such as "PREPARE", "from R2", "slot 3". Each can be removed by itself. */
export function filterParts(filter: Filter, names?: DisplayNames): readonly FilterPart[] {
  const { type, sender, receiver, end, code, words } = filter;
  const slot = parseSlot(filter);
  const formatEndpoint = (text: string) => applyNames(endpointName(parseEndpoint(text)), names);
  const parts: readonly (FilterPart | false)[] = [
    type !== '' && { field: 'type', text: type === 'routine' ? 'routine messages, too' : type },
    sender !== '' && { field: 'sender', text: `from ${formatEndpoint(sender)}` },
    receiver !== '' && { field: 'receiver', text: `to ${formatEndpoint(receiver)}` },
    end !== '' && { field: 'end', text: `from or to ${formatEndpoint(end)}` },
    slot !== null && { field: 'slot', text: applyNames(`slot ${slot}`, names) },
    code !== '' && { field: 'code', text: code === '*' ? 'refused' : `refused: ${code}` },
    words.trim() !== '' && { field: 'words', text: `“${words.trim()}”` },
  ];
  return parts.filter((part) => part !== false);
}

type Choice = readonly [value: string, text: string];

/** The options for message types, the same in every control. */
export function typeChoices(info: RunInfo): readonly Choice[] {
  const types = visibleMessageStyles(info).map(({ type }): Choice => [type, type]);
  if (info.protocol.idleTypes.length === 0) return [['', 'all messages'], ...types];
  return [['', 'all but routine'], ['routine', 'all messages'], ...types];
}

export function endChoices({ replicas, clients }: RunInfo, names?: DisplayNames): readonly Choice[] {
  return [
    ...Array.from({ length: replicas }, (_, id): Choice => [String(id), replicaName(id, names)]),
    ...Array.from(
      { length: Math.min(clients, MAX_CLIENTS) },
      (_, id): Choice => [`c${id}`, applyNames(`c${id}`, names)],
    ),
  ];
}

const MAX_CLIENTS = 64;
