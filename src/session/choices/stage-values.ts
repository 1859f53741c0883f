/** The names that the stage gives to values: their letters, and what they pay. */

import type { Digest } from '../../core/kernel/ids.ts';
import { type Request, sameRequest } from '../../core/kernel/message.ts';
import { letterOf } from '../board/key.ts';
import { type BoardSource, createBoardSource } from '../board/source.ts';
import type { Frame } from '../frames/frame.ts';
import { listValues } from '../frames/letters.ts';
import { valuesInWords } from '../history/text/values.ts';
import type { PageRun } from '../run/page-run.ts';

export class StageValues {
  /** The values that have a letter on the ring or the board, the newest first. */
  readonly digests: readonly Digest[];
  private readonly run: PageRun;
  private readonly frame: Frame;
  private readonly source: BoardSource;
  private readonly letters: ReadonlyMap<Digest, string>;

  constructor(run: PageRun, frame: Frame) {
    this.run = run;
    this.frame = frame;
    this.source = createBoardSource(run, frame);
    const contested = frame.contested.map(({ digest, letter }) => [digest, letter] as const);
    const onRing = Object.entries(frame.letters ?? {}).filter(([, letter]) => letter !== '');
    this.letters = new Map([...contested, ...onRing]);
    const onBoard = new Set(listValues(frame).map(({ letter }) => letter));
    // A local view must not learn of the values that others hold.
    const named = frame.viewer === undefined ? run.recording.log.values.names.recentAt(frame.cursor) : [];
    const recent = named.map(({ digest }) => digest);
    const shown = recent.filter(
      (digest) => this.letters.has(digest) || onBoard.has(this.letterOf(digest) ?? ''),
    );
    this.digests = [...new Set([...shown.toReversed(), ...this.letters.keys()])];
  }

  /** A value that has left the ring still has its letter on the board. Null if it has none. */
  letterOf(digest: Digest): string | null {
    const { board } = this.frame;
    const blocks = board?.kind === 'tree' || board?.kind === 'graph' ? board.blocks : [];
    // A block that takes up an older payment has that payment's letter, even if it has a rival.
    const letter = blocks.find(({ id }) => id === digest)?.letter ?? this.letters.get(digest);
    return letter ?? letterOf(this.source, digest);
  }

  /** Null if no message has shown them yet. */
  requestsOf(digest: Digest): readonly Request[] | null {
    return this.run.recording.log.values.names.find(digest, this.frame.cursor)?.requests ?? null;
  }

  /** The value on the stage that consists of just this request. */
  findValueWith(request: Request): Digest | undefined {
    return this.digests.find((digest) => {
      const [first, ...others] = this.requestsOf(digest) ?? [];
      return others.length === 0 && sameRequest(request, first);
    });
  }

  /** "A (25 USD to account 2)", or only the part that is known. Null if neither is. */
  describe(digest: Digest, requests = this.requestsOf(digest)): string | null {
    const letter = this.letterOf(digest);
    const [words = null] = valuesInWords([{ digest, requests }], this.run.assembly.application.readOperation);
    return letter !== null && words !== null ? `${letter} (${words})` : (letter ?? words);
  }
}
