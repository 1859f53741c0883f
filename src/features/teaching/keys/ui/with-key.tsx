/** Gives a round or personal homework its key, and asks the teacher to save the link that holds it. */
import { type ReactNode, useState } from 'react';
import * as v from 'valibot';
import { useEntryState } from '../../../../app/routes/kept.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { COPY_REFUSED, copyText } from '../../../../app/widgets/copy.ts';
import { hashKey } from '../../../course/challenges/model/key.ts';
import { type Personal, type PersonalLink, teachersHash, withKeyHash } from '../model/links.ts';
import { areKeysStored, findKey, findLastKey, keepKey, keyUseOf, makeKey } from './kept-keys.ts';
import { LinkForm } from './link-form.tsx';

interface WithKeyProps {
  /** If it comes from a file or a link that has a hash, it keeps that one. */
  readonly personal: Personal;
  /** Opens the assignment of an earlier link. */
  readonly onEarlier: (personal: Personal) => void;
  readonly children: (keyed: Personal, card: ReactNode) => ReactNode;
}

export function WithKey({ personal, onEarlier, children }: WithKeyProps): ReactNode {
  const [first] = useState(() => personal.keyHash ?? hashKey(findLastKey(personal) ?? makeKey(personal)));
  const stateName = `key of ${personal.keyHash ?? keyUseOf(personal)}`;
  const [keyHash, setKeyHash] = useEntryState(stateName, v.string(), first);
  const [status, setStatus] = useState('');
  const keyed = withKeyHash(personal, keyHash);
  const key = findKey(keyHash);
  const hash = key && teachersHash(keyed, key);
  const copy = async (link: string): Promise<void> => {
    const isCopied = await copyText(new URL(link, location.href).href);
    setStatus(isCopied ? 'Your link has been copied. Save it where students cannot see it.' : COPY_REFUSED);
  };
  const renew = (): void => {
    setKeyHash(hashKey(makeKey(personal)));
    setStatus('Both links have changed. Work that was done with the old ones still needs your old link.');
  };
  const takeEarlier = (earlier: PersonalLink): string | null => {
    if (earlier.key === undefined) return 'expected the teacher’s link, found the students’ link';
    keepKey(earlier.personal, earlier.key);
    setKeyHash(hashKey(earlier.key));
    setStatus('The links and the package now match your earlier link.');
    onEarlier(earlier.personal);
    return null;
  };
  return children(
    keyed,
    <section className="teachers-link surface box">
      <h2>Save the teacher’s link</h2>
      {hash ? (
        <p>
          <strong>Only this link shows the answers, so keep it private.</strong> Open it when you grade.{' '}
          {areKeysStored()
            ? 'This browser remembers its key, but another one needs the link.'
            : 'This browser cannot store its key, so save the link now.'}
        </p>
      ) : (
        <p>This was assigned in another browser. Paste your link from there, or make a new key.</p>
      )}
      <div className="actions">
        {hash && <Button onClick={() => copy(hash)}>Copy the teacher’s link</Button>}
        {hash && (
          <a className="button" href={hash}>
            Grade with it
          </a>
        )}
        <Button onClick={renew}>Make a new key</Button>
        <p role="status">{status}</p>
      </div>
      <LinkForm label="An earlier link" action="Use it again" onLink={takeEarlier} />
    </section>,
  );
}
