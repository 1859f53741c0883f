/** The limits of what is graded at once. */
const MIB = 1_048_576;

export const limits = {
  /** Files, rows and links together. */
  items: 20_000,
  files: 20_000,
  /** The entries of a zip, including those that are never unpacked, such as installed packages. */
  zipEntries: 200_000,
  students: 20_000,
  /** Of all hand-ins together. It limits the work of the replays. */
  turns: 1_000_000,
  folderDepth: 8,
  handInBytes: MIB,
  tableBytes: 16 * MIB,
  /** Rows times columns of a sheet in a workbook. */
  cells: 2_000_000,
  /** Of a zip, and of all that is unpacked from it. */
  zipBytes: 128 * MIB,
  /** Of one student's file, or of a student's zip inside that of the course site. */
  innerFiles: 100,
  innerBytes: 4 * MIB,
} as const;

export interface SizeLimit {
  readonly bytes: number;
  /** The refusal of a larger file. */
  readonly problem: string;
}

export function sizeLimit(kind: string, bytes: number): SizeLimit {
  return { bytes, problem: `expected ${kind} of at most ${bytes / MIB} MiB, found more` };
}

/** How much is read of a file with this name. */
export function sizeLimitOf(name: string): SizeLimit {
  if (/\.zip$/i.test(name)) return sizeLimit('a zip', limits.zipBytes);
  return /\.(csv|tsv|txt|xlsx?|html?|eml|mbox)$/i.test(name)
    ? sizeLimit('a table', limits.tableBytes)
    : sizeLimit('a submission', limits.handInBytes);
}
