/**
 * The ways out of the editor. The file holds everything. What students get has no answers, and has been
 * checked.
 */
import { Download, Link } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { copyLink } from '../../../../app/widgets/copy-link.ts';
import { download, fileName } from '../../../../app/widgets/download.ts';
import { LINK_LIMITS } from '../../../../core/scenario/links/limits.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { forLecturer, forStudents } from '../../../course/path/model/custom-file.ts';
import { hashOfFile } from '../../../course/path/model/file-link.ts';
import { kindOfDraft, parseTitle } from '../model/places.ts';
import { findBlocker, type Review } from '../model/review.ts';

interface HandOutProps {
  readonly text: string;
  /** Null while this text is being checked. */
  readonly review: Review | null;
}

export function HandOut({ text, review }: HandOutProps) {
  const kind = kindOfDraft(text);
  const hash = useMemo(() => hashOfFile(forStudents(text), kind), [text, kind]);
  const lecturerHash = useMemo(() => hashOfFile(forLecturer(text), kind), [text, kind]);
  const [said, say] = useState({ text, words: '' });
  // A press during the check waits for its result, and lapses if the text changes.
  const [wanted, setWanted] = useState<{ text: string; hash: string | null } | null>(null);
  const blocker = review && findBlocker(review);
  useEffect(() => {
    if (wanted === null || review === null) return;
    setWanted(null);
    if (wanted.text !== text) return;
    if (blocker) say({ text, words: `Correct line ${blocker.line} first.` });
    else void copyFileLink(wanted.hash).then((words) => say({ text, words }));
  }, [wanted, review, blocker, text]);
  const copy = (chosen: string | null) => {
    say({ text, words: 'Checking the file …' });
    setWanted({ text, hash: chosen });
  };
  // The links keep their places during a check, but lead nowhere.
  const linkTo = (href: string) => (review === null ? { 'aria-disabled': true } : { href });
  const letters = parseTitle(text).normalize('NFKD').replace(/\p{M}/gu, '');
  const name = `${fileName(letters).toLowerCase() || 'my'}.${kind}.txt`;
  return (
    <div className="actions">
      <span role="status">{said.text === text && said.words}</span>
      {hash !== null && !blocker && (
        <>
          <a className="button quiet" {...linkTo(hash)} target="_blank" rel="noopener">
            Try it
          </a>
          {kind === 'lesson' && (
            <>
              <a className="button quiet" {...linkTo(`${lecturerHash ?? hash}&present=1`)}>
                Present
              </a>
              <a className="button quiet" {...linkTo(`${hash}&handout=1`)}>
                Handout
              </a>
            </>
          )}
          {lecturerHash !== hash && (
            <Button look="quiet" onClick={() => copy(lecturerHash)}>
              Copy the lecturer’s link
            </Button>
          )}
          <a className="button quiet" {...linkTo(hash.replace(/^[^?]*/, '#/assign'))}>
            For a course site
          </a>
        </>
      )}
      <Button onClick={() => download(name, text, 'text/plain')}>
        <Download size={16} /> Save the file
      </Button>
      <Button look="primary" onClick={() => copy(hash)} data-in-view>
        <Link size={16} /> Copy the students’ link
      </Button>
    </div>
  );
}

async function copyFileLink(hash: string | null): Promise<string> {
  if (hash === null) return 'The text is too long for a link, so split it into smaller files.';
  const { isCopied, message } = await copyLink(
    hash,
    'The link could not be copied. Use the address of “Try it”.',
  );
  const { length } = new URL(hash, location.href).href;
  if (!isCopied || length <= LINK_LIMITS.comfortable) return message;
  return `${message} The link has ${groupDigits(length)} characters, so some chat programs may cut it off.`;
}
