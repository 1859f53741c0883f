/** What the heading of a column says, in the languages of common class lists. */
import { withoutAccents } from './spelling.ts';

export type NameKind = 'first' | 'middle' | 'last' | 'preferred' | 'name';
export type HeadingKind = NameKind | 'id' | 'other';

function anyOf(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'));
}

const OTHER = anyOf(
  /course|section|group|team|tutor|phone|teacher|instructor|advis|partner|parent|birth|root account/,
  /grade|points|score|\b(class|file|late|last (access|download\w*|modified))\b/,
  /kurs|gruppe|telefon|班|电话|группа/,
);

const ID = anyOf(
  /\b([sugp]?id|nr|no|cpf|dni|nia|uin)\b|(student|user|net|empl|defined|person|campus|banner).?id/,
  /identif|number|nummer|numero|matri|[学學][号號]|学籍|番号|학번|номер|билет/,
  /\b(e-?)?mail|correo|courriel|[邮郵]|メール|이메일|почт/,
  /login|user.?name|benutzer|anmeldename|utilisateur|usuario|логин/,
);

const WHOLE_NAME = anyOf(
  /(full|student).?name|first.*last|last.*first|\bho (va )?ten\b|\badi? soyad/,
  /姓名|氏名|名前|이름|성명|фио|ф\.и\.о/,
);

const LAST_NAME = anyOf(
  /^last$|(last|family|sur|nach|familien).?name|famille|apellido|cognome|sobrenome|apelido/,
  /achternaam|nazwisko|soyad|фамилия|^姓$/,
);

/** All patterns are for headings in small letters without accents. The first that fits counts. */
const KINDS: readonly (readonly [HeadingKind, RegExp])[] = [
  ['other', OTHER],
  ['id', ID],
  ['preferred', /prefer|nick.?name|chosen|rufname/],
  ['middle', /middle.?(name|initial)|^middle$|отчество/],
  ['name', WHOLE_NAME],
  ['last', LAST_NAME],
  ['first', /^first$|(first|given|fore|vor).?name|prenom|voornaam|^imie$|^имя$|^名$/],
  ['name', /names?\b|\bnom(e|bre|inativo)?s?\b|\b(naam|navn|namn)\b/],
  ['name', /^(student[ei]?|alu(m?n)[oa]|estudiante|etudiant|студент)s?$/],
];

/** Words for a group that may submit its work together. */
export const TEAM_WORDS =
  'team|group|gruppe|groupe|grupo|gruppo|groep|grupa|equipe|equipo|pair|группа|グループ|小组';

const MAX_CHARACTERS = 40;

/** Undefined for an unknown heading. A long one, or one with a number, is that of an assignment. */
export function kindOfHeading(heading: string): HeadingKind | undefined {
  if (heading.length > MAX_CHARACTERS || /[\d@]/.test(heading)) return 'other';
  const plain = withoutAccents(heading);
  return KINDS.find(([, pattern]) => pattern.test(plain))?.[0];
}

/** It heads a column of names or ids. */
export function isKnownHeading(heading: string): boolean {
  return ![undefined, 'other'].includes(kindOfHeading(heading));
}
