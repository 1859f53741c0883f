/**
 * Lets the compiler check the names in a pack's tables. A misspelt rule or refusal would never match a step,
 * and so produce a wrong key. The types list every entry of the tables as a text, and look up its names.
 */
import type { PackPractice } from './practice.ts';

/** The protocol's own types, from which the names come. */
interface ProtocolTypes {
  readonly id: string;
  readonly state: object;
  readonly message: { readonly type: string };
  readonly rules: Readonly<Record<'cite' | 'refuse' | 'isPlanted', (first: never, name: never) => unknown>>;
}

/** For example, ".situations.reasons.rule=adopt". A row that has lost its literal type cannot be checked. */
type Entries<T, At extends string = ''> = T extends readonly (infer Member)[]
  ? Entries<Member, At>
  : T extends object
    ? string extends keyof T
      ? `${At} lacks “as const”`
      : { [Key in keyof T & string]: Entries<T[Key], `${At}.${Key}`> }[keyof T & string]
    : `${At}=${string extends T ? '' : T extends string ? T : ''}`;

/** The values that an entry may have, by the end of its path. */
interface AllowedNames<P extends ProtocolTypes, Tables extends PackPractice> {
  cites: Parameters<P['rules']['cite']>[1];
  'cited.rule': `${P['id']}/${Parameters<P['rules']['cite']>[1]}`;
  'refused.why': Parameters<P['rules']['refuse']>[1];
  'bug.name': Parameters<P['rules']['isPlanted']>[1];
  unrelatedBugs: Parameters<P['rules']['isPlanted']>[1];
  'choices.rule': keyof Tables['rules'];
  'reasons.rule': keyof Tables['rules'];
  'pitfalls.rule': keyof Tables['rules'];
  'when.rule': keyof Tables['rules'];
  forbids: Tables['situations'][number]['choices'][number]['action'];
  type: P['message']['type'] | '{type}';
  cutAt: P['message']['type'] | '';
  on: (keyof Tables['messages'] & P['message']['type']) | Tables['timers'][number];
  timer: Tables['timers'][number] | '';
  age: 'earlier' | 'current' | 'later';
  'viewField.state': keyof P['state'];
}

type UnknownNames<Entry, Allowed, End = keyof Allowed> = End extends keyof Allowed & string
  ? Entry extends `${string}.${End}=${infer Name}`
    ? Exclude<Name, Allowed[End]>
    : never
  : never;

type MemberOf<T> = T extends readonly (infer Member)[] ? Member : T[keyof T];

/** The fields that `seat.ts` derives from a value. */
interface DerivedFields<T> {
  isYou: boolean;
  leader: number;
  role: string;
  activeState: string;
  digest: string;
  blockName: string;
  isPlaced: boolean;
  block: object;
  members: readonly (T extends { readonly chunks: infer Chunks }
    ? MemberOf<MemberOf<Chunks>>
    : MemberOf<T>)[];
  votes: T extends { readonly groups: readonly { readonly votes: { readonly vote: infer V } }[] }
    ? V[]
    : never;
}

/** `never` if there is no such field. */
type FieldOf<T, Name> = T extends readonly (infer Member)[]
  ? Name extends 'length'
    ? number
    : Name extends 'last'
      ? Member
      : FieldOf<Member, Name>
  : Name extends keyof T
    ? T[Name]
    : DerivedFields<T>[Name & keyof DerivedFields<T>];

/** The letters at the start of a text, and the rest. */
type SplitName<Text, Name extends string = ''> = Text extends `${infer First}${infer Rest}`
  ? Lowercase<First> extends Uppercase<First>
    ? [Name, Text]
    : SplitName<Rest, `${Name}${First}`>
  : [Name, ''];

/** Follows the path at the start of a text, and gives its first unknown field. */
type UnknownField<T, Text> = Text extends `[${string}]${infer Rest}`
  ? UnknownField<NonNullable<MemberOf<T>>, Rest>
  : Text extends `.${infer Path}`
    ? SplitName<Path> extends [infer Name, infer Rest]
      ? [FieldOf<T, Name>] extends [never]
        ? Exclude<Name, ''>
        : UnknownField<NonNullable<FieldOf<T, Name>>, Rest>
      : never
    : never;

/** Checks every path in an entry that begins with this root. */
type UnknownFields<Entry, Root extends string, T> = Entry extends `${string}${Root}.${infer Rest}`
  ? UnknownField<T, `.${Rest}`> | UnknownFields<Rest, Root, T>
  : never;

type Mistakes<P extends ProtocolTypes, Tables extends PackPractice, Entry = Entries<Tables>> =
  | Extract<Entry, `${string} lacks “as const”`>
  | UnknownNames<Entry, AllowedNames<P, Tables>>
  | UnknownFields<Entry, 'state', P['state']>
  | UnknownFields<Entry, 'after', P['state']>
  | UnknownFields<Entry, 'sent', P['message']>;

/** Tables with a mistake do not have this type. The compiler's message shows the name: "paxos/adpot". */
export type CheckedPractice<P extends ProtocolTypes, Tables extends PackPractice> =
  Mistakes<P, Tables> extends infer Name extends string
    ? [Name] extends [never]
      ? PackPractice
      : `unknown name: ${Name}`
    : never;
