/**
 * Requests all files of a screen at once. Without this, a browser learns of a file only from the file that
 * imports it, and each such step costs a round trip. The build makes a small script of this file, which runs
 * while the page's own code is still on its way (scripts/page/preload.mjs).
 */

export interface Files {
  /** The modules that the page imports. */
  readonly modules: readonly string[];
  /** Style sheets, and the modules that only workers import. They wait in the browser's cache. */
  readonly others: readonly string[];
  /** True if the first picture can do without these files, so they leave the network to the others. */
  readonly isLater?: boolean;
}

/** By the name of a screen, by the id of a protocol, and by an address. */
export type FileLists = Readonly<Record<string, Files & { readonly needs: readonly string[] }>>;

declare global {
  /** Resolves when the files of this address have arrived. It is undefined where nothing is preloaded. */
  var quorumscopePreload: ((hash: string) => Promise<unknown>) | undefined;
}

/** The lists that an address needs. An address of any other screen has none. */
export function listsFor(hash: string, lists: FileLists): readonly Files[] {
  const [, first, second] = /^#\/([\w-]+)(?:\/([\w-]+))?/.exec(hash) ?? [];
  const withNeeds = (name: string): readonly Files[] => {
    const list = Object.hasOwn(lists, name) ? lists[name] : undefined;
    return list === undefined ? [] : [...list.needs.flatMap(withNeeds), list];
  };
  if (/^#?\/?$/.test(hash)) return withNeeds('#/');
  // A session in a link is compressed, so its protocol is not known yet.
  if (/^#\d+\./.test(hash)) return withNeeds('session link');
  if (second === undefined) return withNeeds(`#/${first}`);
  return [...withNeeds(`#/${first}/`), ...withNeeds(`#/${first}/${second}`)];
}

/** True if the address alone says which screen to prepare. */
export function isOrdinaryVisit(): boolean {
  // A frame without an origin would be refused the files. The server of `try` chooses its own screen.
  const { preload, own } = document.documentElement.dataset;
  if (origin === 'null' || location.protocol === 'file:' || preload === 'off' || own !== undefined)
    return false;
  // An embed loads nothing until it is seen.
  return !/[?&;]embed\b/.test(location.href);
}

/** @param folder the address of the folder that holds the files */
export function startPreloading(lists: FileLists, folder: string): void {
  if (!isOrdinaryVisit()) return;
  const requests = new Map<string, Promise<unknown>>();
  const once = (request: (address: string) => Promise<unknown>) => (file: string) => {
    if (!requests.has(file)) requests.set(file, request(folder + file));
    return requests.get(file);
  };
  const requestAll = (needed: readonly Files[]): Promise<unknown> => {
    const others = needed.flatMap((list) => list.others);
    return Promise.all([
      // With its styles, a screen can start while the engine's files are still on their way.
      ...others.filter((file) => file.endsWith('.css')).map(once(fetchIntoCache)),
      ...needed.flatMap(({ modules }) => modules).map(once(preloadModule)),
      ...others.map(once(fetchIntoCache)),
    ]);
  };
  const preload = async (hash: string): Promise<void> => {
    // The offline copy has every file.
    if (navigator.serviceWorker?.controller) return;
    const needed = listsFor(hash, lists);
    await requestAll(needed.filter(({ isLater }) => !isLater));
    await requestAll(needed.filter(({ isLater }) => isLater));
  };
  self.quorumscopePreload = preload;
  addEventListener('hashchange', () => void preload(location.hash));
  void preload(location.hash);
}

function preloadModule(href: string): Promise<unknown> {
  return new Promise((done) => {
    const link = { rel: 'modulepreload', href, onload: done, onerror: done };
    document.head.append(Object.assign(document.createElement('link'), link));
  });
}

/** A failure does not matter here: whoever needs the file asks for it again. */
function fetchIntoCache(address: string): Promise<unknown> {
  return fetch(address, { priority: 'low' })
    .then((response) => response.blob())
    .catch(() => null);
}
