/** Puts a message of any protocol into a few words: its type, its value, and a summary of its lists. */
import { describeContent, readMessage } from '../../../assembly/custom/small-messages.ts';
import { isRecord, isRequest, requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Digest, Slot, View } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import { findValueField, namesInField } from '../../../core/kernel/verdicts/values.ts';
import { isSmallProtocol } from '../../../protocols/kit/small/protocol.ts';
import { limits } from '../limits.ts';
import type { TableEntry } from '../text/table.ts';

export interface Naming {
  readonly manifest: Manifest;
  nameValue(digest: Digest | null): string;
  /** If the table shows only this slot, lists leave out the messages about others. */
  readonly onlySlot?: Slot | null;
}

interface Carried {
  readonly type: string;
  readonly view: View | null;
  readonly value: string | null;
}

interface BareProposal {
  readonly view: View;
  readonly digest: Digest;
}

interface Group {
  readonly text: string;
  readonly signers: number;
  /** Its first message about the slot that is shown. */
  readonly first: Message | undefined;
}

export function describeBriefly(
  naming: Naming,
  message: Message,
): Pick<TableEntry, 'label' | 'value' | 'detail'> {
  const { type, answer, view, carried = [] } = naming.manifest.summary(message);
  const proposal = findOwnProposal(naming, message);
  const value = findValue(naming, message) ?? (proposal ? readCarried(naming, proposal).value : null);
  // A long list is cut, and a certificate matters more than single votes.
  const groups = summariseLists(naming, message, view).sort((a, b) => b.signers - a.signers);
  const lists = groups
    .filter(({ first }) => first !== undefined && first !== proposal)
    .map(({ text }) => text);
  const others = carried.map((digest) => naming.nameValue(digest)).filter((name) => name !== value);
  const parts = [...new Set(groups.length > 0 ? lists : others)];
  const shown = parts.length > limits.carried ? [...parts.slice(0, limits.carried), '…'] : parts;
  const details = [
    value === null ? answer : '',
    describeFields(naming.manifest, message),
    shown.length > 0 ? `[${shown.join(', ')}]` : '',
    lacksProof(naming.manifest, message) ? '[empty list]' : '',
  ];
  return { label: type, value, detail: details.filter(Boolean).join(' ') };
}

/** A proposal that is signed without its request is no message by itself, so its summary is empty. */
function isBareProposal({ manifest }: Naming, message: Message): message is Message & BareProposal {
  const hasPlace = typeof Reflect.get(message, 'digest') === 'string' && 'view' in message;
  if (!hasPlace || manifest.summary(message).digest !== null) return false;
  return manifest.messages.some(({ type, hue }) => type === message.type && hue === 'proposal');
}

/** Reads a message that travels inside another. */
export function readCarried(naming: Naming, message: Message): Carried {
  const { type, view } = naming.manifest.summary(message);
  if (!isBareProposal(naming, message)) return { type, view, value: findValue(naming, message) };
  return { type, view: message.view, value: naming.nameValue(message.digest) };
}

/** The one proposal for the shown slot that a new leader sends along with its reports. */
export function findOwnProposal(naming: Naming, message: Message): Message | undefined {
  const proposals = listOwnProposals(naming, message);
  return proposals.length === 1 ? proposals[0] : undefined;
}

export function listOwnProposals(naming: Naming, message: Message): readonly Message[] {
  const carried = Object.values(message).flat().filter(isCarriedMessage);
  return carried.filter((part) => isBareProposal(naming, part) && isOfShownSlot(naming, part));
}

function findValue({ manifest, nameValue }: Naming, message: Message): string | null {
  if (isRequest(message)) return nameValue(requestDigest(message));
  const { digest, forNone } = manifest.summary(message);
  if (digest !== null) return forNone ? null : nameValue(digest);
  const inputs = manifest.spec?.values;
  if (!inputs || isSmallProtocol(manifest)) return null;
  // A file may send an input as a plain number.
  const shape = manifest.grammar.types.find(({ type }) => type === message.type);
  const field = findValueField(shape, inputs);
  return field === undefined ? null : (namesInField(shape, inputs)[Reflect.get(message, field)] ?? null);
}

/** An empty list is usual in a report and in the first view, but not in a later message with a value. */
function lacksProof(manifest: Manifest, message: Message): boolean {
  if (!isSmallProtocol(manifest)) return false;
  const { view, value, hasList, carried } = readMessage(message);
  return view !== 0 && value !== null && hasList && carried.length === 0;
}

/** Further views and values in a message of the small API, such as "(last: 2)". */
function describeFields(manifest: Manifest, message: Message): string {
  if (!isSmallProtocol(manifest)) return '';
  return describeContent({ ...readMessage(message), hasList: false }, manifest.grammar).trim();
}

/** "A ×3 v0" for equal votes in one list, and "VIEW_CHANGE ×3" for messages without a value. */
function summariseLists(naming: Naming, outer: object, outerView: number | null, depth = 0): Group[] {
  if (depth >= limits.listDepth) return [];
  const fields = Object.values(outer);
  // In a certificate, the proposal stands beside the list of votes, and counts as the leader's vote.
  const isCertificate =
    !Array.isArray(outer) && fields.filter(isCarriedMessage).some((part) => isBareProposal(naming, part));
  const members = (isCertificate ? fields.flat() : fields).filter(
    (member) => typeof member === 'object' && member !== null,
  );
  const groups = groupBy(members.filter(isCarriedMessage), (message) => {
    const { type, view, value } = readCarried(naming, message);
    return [isCertificate ? '' : type, view, value].join();
  });
  const own = [...groups.values()].map((group) => {
    const { type, view, value } = readCarried(naming, group[0]);
    const signers = new Set(group.map((message) => Reflect.get(message, 'replica')));
    const namesView = view !== null && (value !== null || view !== outerView);
    const text = `${value ?? type} ×${signers.size}${namesView ? ` v${view}` : ''}`;
    return { text, signers: signers.size, first: group.find((message) => isOfShownSlot(naming, message)) };
  });
  return [...own, ...members.flatMap((member) => summariseLists(naming, member, outerView, depth + 1))];
}

function isOfShownSlot({ onlySlot = null }: Naming, message: Message): boolean {
  return onlySlot === null || !('slot' in message) || message.slot === onlySlot;
}

export function isCarriedMessage(member: unknown): member is Message {
  return isRecord(member) && typeof member.type === 'string' && !isRequest(member);
}
