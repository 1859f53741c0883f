/**
 * Reads who hears what from the commands of an answer, and makes the same lie for other receivers.
 * Three kinds of lie name their receivers: one with the sides `a` and `b`, `tell`, and `says`.
 */
import { isRecord } from '../../../../../../core/kernel/crypto/signed.ts';
import type { ReplicaId } from '../../../../../../core/kernel/ids.ts';
import type { Intervention } from '../../../../../../session/branches/intervention.ts';

export interface Version {
  /** A side, the edits of a message, or its content. */
  readonly what: unknown;
  readonly to: readonly ReplicaId[];
}

export interface WrittenLie {
  /** Two lies with the same outline differ only in who hears what. */
  readonly outline: unknown;
  /** The type of the message. Null if the lie does not name one. */
  readonly type: string | null;
  /** A replica that is in none of them hears nothing. */
  readonly versions: readonly Version[];
  readonly retell: (versions: readonly Version[]) => readonly Intervention[];
}

/**
 * Null if the commands are none of these kinds.
 * @param honest the replicas that could hear the lie
 */
export function readWrittenLie(
  commands: readonly Intervention[],
  honest: readonly ReplicaId[],
): WrittenLie | null {
  return readSides(commands) ?? readTell(commands, honest) ?? readSays(commands);
}

export function isSilence(command: Intervention): boolean {
  return command.do === 'behave' && command.as === 'silent';
}

/** Several liars must have the same sides. */
function readSides(commands: readonly Intervention[]): WrittenLie | null {
  const { a, b } = commands[0] ?? { do: '' };
  const hasSameSides = (command: Intervention): boolean =>
    command.do === 'behave' && JSON.stringify([command.a, command.b]) === JSON.stringify([a, b]);
  // Without a single receiver, the lie would choose its own sides.
  if (!Array.isArray(a) || !Array.isArray(b) || a.length + b.length === 0) return null;
  if (!commands.every(hasSameSides)) return null;
  const retell = (versions: readonly Version[]): readonly Intervention[] => {
    const sideOf = (side: string) => versions.find(({ what }) => what === side)?.to ?? [];
    return commands.map((command) => ({ ...command, a: sideOf('a'), b: sideOf('b') }));
  };
  const versions = [
    { what: 'a', to: a },
    { what: 'b', to: b },
  ];
  return { outline: retell([]), type: null, versions, retell };
}

/** A replica that the lie does not name hears the honest message, which is the version without edits. */
function readTell(commands: readonly Intervention[], honest: readonly ReplicaId[]): WrittenLie | null {
  const [command] = commands;
  if (commands.length !== 1 || command?.as !== 'tell' || !Array.isArray(command.lies)) return null;
  const [lie] = command.lies;
  if (command.lies.length !== 1 || !isRecord(lie)) return null;
  const unheard = listIn(lie.nothing);
  const edited = listIn(lie.versions)
    .filter(isRecord)
    .map(({ edits = {}, to }) => ({
      what: edits,
      to: honest.filter((id) => listIn(to).includes(id) && !unheard.includes(id)),
    }));
  const unnamed = withoutHearers(honest, edited).filter((id) => !unheard.includes(id));
  const retell = (versions: readonly Version[]): readonly Intervention[] => {
    const told = versions.filter(({ what, to }) => to.length > 0 && JSON.stringify(what) !== '{}');
    const retold = {
      ...lie,
      versions: told.map(({ what, to }) => ({ to, edits: what })),
      nothing: withoutHearers(honest, versions),
    };
    return [{ ...command, lies: [retold] }];
  };
  const versions = [...edited, { what: {}, to: unnamed }];
  return { outline: retell([]), type: String(lie.type), versions, retell };
}

/** All messages must have one type. An honest replica becomes a silent liar before it says them. */
function readSays(commands: readonly Intervention[]): WrittenLie | null {
  const said = commands.filter((command) => !isSilence(command));
  const typeOf = ({ content }: Intervention): unknown => isRecord(content) && content.type;
  const [first] = said;
  if (first === undefined) return null;
  const isLikeFirst = (command: Intervention): boolean =>
    command.do === 'say' && command.replica === first.replica && typeOf(command) === typeOf(first);
  if (!said.every(isLikeFirst)) return null;
  const retell = (versions: readonly Version[]): readonly Intervention[] => [
    ...commands.filter(isSilence).slice(0, 1),
    ...versions.flatMap(({ what, to }) => (to.length > 0 ? { ...first, content: what, to } : [])),
  ];
  const type = String(typeOf(first));
  const versions = said.map(({ content, to }) => ({
    what: content,
    to: listIn(to).filter((id) => typeof id === 'number'),
  }));
  return { outline: type, type, versions, retell };
}

function withoutHearers(replicas: readonly ReplicaId[], versions: readonly Version[]): ReplicaId[] {
  return replicas.filter((id) => !versions.some(({ to }) => to.includes(id)));
}

function listIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
