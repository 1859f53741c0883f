/** The encodings in which text files are read. */

/** The usual name of each encoding, by the name that the detector has for it. */
export type EncodingNames = Readonly<Record<string, string>>;

/** Spreadsheets save UTF-16 as "Unicode text", and Windows-1252 as "CSV" in Western Europe and America. */
export const COMMON_ENCODINGS: EncodingNames = {
  ascii: 'utf-8',
  'utf-8': 'utf-8',
  'utf-8-sig': 'utf-8',
  'utf-16': 'utf-16',
  'utf-16-le': 'utf-16le',
  'utf-16-be': 'utf-16be',
  cp1252: 'windows-1252',
};

/** For files whose encoding the user can correct. */
export const ALL_ENCODINGS: EncodingNames = {
  ...COMMON_ENCODINGS,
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

export const ENCODINGS: readonly string[] = [...new Set(Object.values(ALL_ENCODINGS))];

export function isUnicode(encoding: string): boolean {
  return encoding.startsWith('utf');
}
