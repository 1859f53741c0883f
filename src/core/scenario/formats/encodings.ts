/** The encodings in which text files are read. */

/** Those that a class list may have besides Unicode, by the names that jschardet has for them. */
export const LEGACY_ENCODINGS: Readonly<Record<string, string>> = {
  cp1252: 'windows-1252',
  cp1250: 'windows-1250',
  cp1254: 'windows-1254',
  cp1257: 'windows-1257',
  'mac-roman': 'macintosh',
  cp1251: 'windows-1251',
  'koi8-r': 'koi8-r',
  cp1253: 'windows-1253',
  cp949: 'euc-kr',
  cp932: 'shift_jis',
  gb18030: 'gb18030',
  big5hkscs: 'big5',
  cp1255: 'windows-1255',
  cp1256: 'windows-1256',
};

export const ENCODINGS: readonly string[] = [
  'utf-8',
  'utf-16le',
  'utf-16be',
  ...Object.values(LEGACY_ENCODINGS),
];

export function isUnicode(encoding: string): boolean {
  return encoding.startsWith('utf');
}
