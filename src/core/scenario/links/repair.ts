/** Undoes what mail programs, course sites and trackers do to an address after its `#`. */

/** No parameter of ours has one of these names, or an underscore as in `utm_source`. */
const TRACKER = /[?&](?:amp;)*(?:[a-z]{0,9}_\w*|[a-z]{0,4}clid|igshid|ref|si|source|trk|usp)=[^?&]*/gi;

/** @param isMailed true for a screen whose addresses are sent by mail, and have no punctuation */
export function repairHash(hash: string, isMailed?: (screen: string) => boolean): string {
  const [, screen = ''] = /^#(?:\/|%2f)([a-z-]+)/.exec(hash.toLowerCase()) ?? [];
  const isSent = isMailed?.(screen);
  const plain = (isSent ? unescapeLink(hash) : hash).replace(TRACKER, '');
  if (!isSent && plain === hash) return hash;
  // A tracker that was removed may have held the question mark.
  const [path = '', ...query] = plain.split(/[?&](?:amp;)*/);
  const whole = query.length === 0 ? path : `${path}?${query.filter(Boolean).join('&')}`;
  if (!isSent) return whole;
  let end = whole.length;
  while (/[^\w/-]/.test(whole.charAt(end - 1))) end -= 1;
  return whole.slice(0, end).replace(/\s/g, ' ');
}

/** A program that wraps a link into its own escapes it, sometimes twice. */
export function unescapeLink(link: string): string {
  try {
    return decodeURIComponent(link.replaceAll('%25', '%'));
  } catch {
    return link;
  }
}
