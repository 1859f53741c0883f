/** What Help says in a SCORM package, which leaves the manual out. */
import type { ReactNode } from 'react';

export function PackageHelp({ onLeave }: { readonly onLeave?: () => void }): ReactNode {
  return (
    <>
      <p>
        The bar at the top says whether the course site has saved your work. Click the title there to return
        to your assignment.
      </p>
      <p>In a lesson, Page Down continues and Page Up goes back.</p>
      <p>
        In a challenge, click a replica and choose an action. Then press <b>Deliver</b> to deliver the
        messages in flight, or <b>Wait</b> to let time pass. Each action and each hint counts as a move.
      </p>
      <p>This course package does not include the full manual, but its glossary explains the terms.</p>
      {/* biome-ignore lint/a11y/useValidAnchor: It is a link, and the handler only closes the menu. */}
      <a className="button" href="#/terms" onClick={onLeave}>
        Open the glossary
      </a>
    </>
  );
}
