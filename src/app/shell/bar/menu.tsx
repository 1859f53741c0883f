/**
 * The bar's menu: share, files, notes, recent sessions, keys, help and theme. A choice with more to say
 * replaces the list.
 */

import { BookOpen, CircleQuestionMark, Download, FolderOpen, History, Link } from 'lucide-react';
import { type RefObject, useRef, useState } from 'react';
import { extensions } from '../../extensions/extensions.ts';
import { manualHash } from '../../manual/address.ts';
import { hasManual } from '../../manual/files.ts';
import { findHelpPage } from '../../manual/help.ts';
import { saveSession } from '../../parts/save-session.ts';
import { screenForHash } from '../../routes/screens.ts';
import { toSessionFile } from '../../routes/session-link.ts';
import { RecentList } from '../../storage/recent.tsx';
import { PageContext, type PageServices, useActions, useEngine, useUi } from '../../store/hooks/use-store.ts';
import { selectCursor } from '../../store/state/state.ts';
import { Button } from '../../widgets/button.tsx';
import { Checkbox } from '../../widgets/fields/checkbox.tsx';
import { AnchoredPopover } from '../../widgets/popover.tsx';
import { OfflineStatus } from '../offline/status.tsx';
import { type KeyRow, KeyRows } from './key-rows.tsx';
import { toSandbox } from './open-files.ts';
import { Share } from './share.tsx';
import '../../widgets/controls.css';
import './menu.css';

/** Labels of the keys and what they do; keys.ts handles them. */
const keys: readonly KeyRow[] = [
  [['Space'], 'play or pause'],
  [['→', '←'], 'step one event forward or back'],
  [['Shift →', 'Shift ←'], 'deliver the messages in flight, or go back'],
  [['j'], 'skip ahead to the next turning point (with Shift: back)'],
  [['c', 'v'], 'go to the next commit or view change (with Shift: back)'],
  [['u'], 'run to the chosen goal (with Shift: back to it)'],
  [['n'], 'go to the next difference or search result (with Shift: back)'],
  [['w'], 'show a replica that waits, and what for'],
  [['b'], 'show the branches'],
  [['Shift k'], 'compare the true state with what one replica knows'],
  [['h'], 'change the order in which messages arrive'],
  [['g'], 'explain the view change'],
  [['k'], 'show only what the selected replica knows'],
  [['e'], 'search events'],
  [['i'], 'inspect the selected replica'],
  [['0', '…', '9'], 'select R0 to R9'],
  [['x'], 'crash or recover the selected replica'],
  [['z', 'Shift z'], 'undo or redo'],
  [['t'], 'show the picture as a table'],
  [['d'], 'show the diagram instead of the picture'],
  [['s'], 'copy the link to this moment'],
  [['Delete'], 'drop the selected message'],
  [['F2'], 'show the next tooltip, on any screen (with Shift: back)'],
  [['Esc'], 'close what is open'],
  [['?'], 'show this list'],
];

const NAMES = {
  list: 'Menu',
  share: 'Share',
  recent: 'Recent sessions',
  keys: 'Keys',
  help: 'Help',
} as const;
type View = keyof typeof NAMES;

interface MenuProps {
  readonly button: RefObject<HTMLButtonElement | null>;
  readonly picker: RefObject<HTMLInputElement | null>;
  readonly sandbox: PageServices;
  readonly first: View;
  readonly onClose: () => void;
}

export function Menu({ button, picker, sandbox, first, onClose }: MenuProps) {
  const [view, setView] = useState(first);
  const panel = useRef<HTMLDivElement>(null);
  const [opener] = useState(document.activeElement);
  const show = (next: View) => {
    // The pressed button disappears.
    panel.current?.focus();
    setView(next);
  };
  return (
    <AnchoredPopover
      anchor={button.current}
      onClose={onClose}
      ref={panel}
      className={`pop menu-${view}`}
      align="end"
      sideOffset={4}
      aria-label={NAMES[view]}
      onInteractOutside={(event) =>
        event.target instanceof Node && button.current?.contains(event.target) && event.preventDefault()
      }
      onCloseAutoFocus={() =>
        document.activeElement === document.body && opener instanceof HTMLElement && opener.focus()
      }
    >
      {view === 'list' && <List show={show} onOpenFile={() => picker.current?.click()} onClose={onClose} />}
      {view === 'share' && <Share />}
      {view === 'keys' && <Keys />}
      {view === 'help' && extensions.Help && (
        <div className="menu-part">
          <extensions.Help onLeave={onClose} />
        </div>
      )}
      {view === 'recent' && (
        <PageContext.Provider value={sandbox}>
          <RecentList before={() => toSandbox(sandbox.store)} onOpened={onClose} />
        </PageContext.Provider>
      )}
    </AnchoredPopover>
  );
}

interface ListProps {
  readonly show: (view: View) => void;
  readonly onOpenFile: () => void;
  readonly onClose: () => void;
}

function List({ show, onOpenFile, onClose }: ListProps) {
  const info = useUi((state) => (screenForHash(location.hash) === 'sandbox' ? state.info : null));
  const cursor = useUi(selectCursor);
  const engine = useEngine();
  const { saveItem } = extensions;
  const last = (act: () => void) => () => {
    act();
    onClose();
  };
  const items = [
    { title: 'Share a link, figure or video', Icon: Link, act: () => show('share') },
    { title: 'Open a file', Icon: FolderOpen, act: last(onOpenFile) },
    ...(info
      ? [
          {
            title: 'Save the session as a file',
            Icon: Download,
            act: last(() => saveSession(info, cursor, toSessionFile(info))),
          },
        ]
      : []),
    ...(saveItem?.screen === screenForHash(location.hash)
      ? [{ title: saveItem.title, Icon: Download, act: last(() => void saveItem.save(engine)) }]
      : []),
    { title: NAMES.recent, Icon: History, act: () => show('recent') },
    { title: NAMES.keys, Icon: CircleQuestionMark, act: () => show('keys') },
    ...(hasManual() ? [] : [{ title: NAMES.help, Icon: BookOpen, act: () => show('help') }]),
  ];
  return (
    <>
      {items.map(({ title, Icon, act }) => (
        <Button key={title} look="quiet" onClick={act}>
          <Icon size={16} /> {title}
        </Button>
      ))}
      {hasManual() && <HelpLink onOpened={onClose} />}
      <Themes />
      <OfflineStatus />
      <a className="hint" href="licenses.md" target="_blank" rel="noopener">
        Open-source licences
      </a>
    </>
  );
}

/** It opens a new tab, because leaving a screen would discard a lab's run or a class's submissions. */
function HelpLink({ onOpened }: { readonly onOpened: () => void }) {
  const hash = manualHash({ id: findHelpPage(location.hash) });
  return (
    <a className="button quiet" href={hash} target="_blank" rel="noopener" onClick={onOpened}>
      <BookOpen size={16} /> Help <span className="hint">opens the manual in a new tab</span>
    </a>
  );
}

function Themes() {
  const chosen = useUi((state) => state.theme);
  const { setTheme } = useActions();
  return (
    <fieldset className="flex-line">
      <legend className="beside">Theme</legend>
      {(['system', 'light', 'dark'] as const).map((theme) => (
        <label key={theme} className="check">
          <input type="radio" name="theme" checked={theme === chosen} onChange={() => setTheme(theme)} />
          {theme}
        </label>
      ))}
    </fieldset>
  );
}

/** The list of keys, and the switch for single letters. */
function Keys() {
  const letterKeys = useUi((state) => state.letterKeys);
  const { setLetterKeys } = useActions();
  return (
    <>
      <h2 className="pop-title">Keyboard shortcuts in the sandbox</h2>
      <dl className="name-values">
        <KeyRows rows={keys} />
        {extensions.MoreKeys && <extensions.MoreKeys />}
      </dl>
      <Checkbox label="Use letters and digits as shortcuts" checked={letterKeys} onChange={setLetterKeys} />
    </>
  );
}
