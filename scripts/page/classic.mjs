/**
 * Writes the page's classic scripts. A sandboxed frame has no origin, so it gets modules only from a host
 * that sends CORS headers. Classic scripts need none. `start.js` notices that the modules were refused, and
 * loads the same code as one classic script. Outside a frame, it offers to try again. `quorum-scope.js` is
 * the web component.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { rolldown } from 'rolldown';
import { fromRoot } from '../run.mjs';

/** @returns {import('vite').Plugin} */
export function classicScripts() {
  return {
    name: 'classic-scripts',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      // A deferred script runs after the modules above it.
      handler: () => [{ tag: 'script', attrs: { defer: true, src: './start.js' }, injectTo: 'body' }],
    },
    async writeBundle({ dir = '' }, bundle) {
      const html = readFileSync(join(dir, 'index.html'), 'utf8');
      const modules = [...html.matchAll(/<script type="module"[^>]* src="[^"]*?([^/"]+\/[^/"]+)"/g)];
      const paths = modules.map(([, path = '']) => path);
      const sheets = [...html.matchAll(/<link rel="stylesheet"[^>]* href="[^"]*\/([^/"]+)"/g)];
      const code = await bundlePage(
        paths.map((path) => join(dir, path)),
        sheets.map(([, name]) => `./${name}`),
        await decodersOnDemand(dir, bundle),
      );
      const digest = createHash('sha256').update(code).digest('hex').slice(0, 8);
      const path = posix.join(posix.dirname(paths[0] ?? ''), `classic-${digest}.js`);
      writeFileSync(join(dir, path), code);
      writeFileSync(join(dir, 'start.js'), starter(path));
      const element = await classic({ input: fromRoot('src/app/shell/embed/element.ts') });
      writeFileSync(join(dir, 'quorum-scope.js'), element);
    },
  };
}

/** @param {string} path of the classic script */
function starter(path) {
  return `if (self.quorumscope === undefined && (parent !== self || origin === 'null' && location.protocol !== 'file:')) {
  document.querySelector('.from-disk')?.remove();
  document.head.append(Object.assign(document.createElement('script'), { src: './${path}' }));
} else if (self.quorumscope === undefined && location.protocol !== 'file:') {
  const root = document.getElementById('root');
  root.innerHTML = '<div class="empty-state box"><p role="alert">The page could not be loaded.</p>' +
    '<button class="button">Try again</button></div>';
  root.querySelector('button').onclick = () => location.reload();
}
`;
}

/**
 * Joins the built modules. Each part still starts when it is first needed, and adds its style sheets then.
 * @param {readonly string[]} modules that the page starts with
 * @param {readonly string[]} sheets that it starts with
 * @param {import('rolldown').Plugin} decoders
 */
async function bundlePage(modules, sheets, decoders) {
  const folder = dirname(modules[0] ?? '');
  const styles = readdirSync(folder)
    .filter((name) => name.endsWith('.css'))
    .map((name) => [`./${basename(name)}`, readFileSync(join(folder, name), 'utf8')]);
  const intro = `const scriptAddress = document.currentScript.src;
    const unusedStyles = new Map(${JSON.stringify(styles)});
    function addStyles(files) {
      for (const file of files.filter((one) => unusedStyles.has(one))) {
        document.head.appendChild(document.createElement('style')).textContent = unusedStyles.get(file);
        unusedStyles.delete(file);
      }
      return [];
    }
    addStyles(${JSON.stringify(sheets)});`;
  /** @type {import('rolldown').Plugin} */
  const joined = {
    name: 'joined',
    resolveId: (id) => (id === 'page' ? id : null),
    load: (id) => (id === 'page' ? modules.map((path) => `import ${JSON.stringify(path)};`).join('') : null),
    // These are the files that Vite would fetch beside a part.
    transform: (code) => code.replace(/__vite__mapDeps\(\[[\d,]*\]\)/g, 'addStyles($&)'),
  };
  const define = { 'import.meta.url': 'scriptAddress', 'import.meta.resolve': 'undefined' };
  return classic(
    {
      input: 'page',
      plugins: [joined, decoders, withoutCodeEditor, textsOnce(folder)],
      transform: { define },
    },
    { intro },
  );
}

/**
 * The decoders of text files are half as large as the rest of the page. So they get a script of their own,
 * which is fetched before the first part that needs it. The modules and the installed command use it too,
 * so a package has the detector once.
 * @param {string} dir
 * @param {import('rolldown').OutputBundle} bundle
 * @returns {Promise<import('rolldown').Plugin>}
 */
async function decodersOnDemand(dir, bundle) {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const decoders = chunks.find(({ name }) => name === 'decoders');
  if (decoders === undefined) throw new Error('expected a file with the decoders, found none');
  const name = basename(decoders.fileName);
  const code = await classic({ input: join(dir, decoders.fileName) }, { name: 'decoders' });
  const script = `script-${name}`;
  const exported = `export const { ${decoders.exports} } = globalThis.decoders;`;
  writeFileSync(join(dir, dirname(decoders.fileName), script), `${code}globalThis.decoders=decoders;`);
  writeFileSync(join(dir, decoders.fileName), `import './${script}';${exported}`);
  const users = new Set([decoders.fileName]);
  for (const used of users)
    for (const { fileName, imports } of chunks) if (imports.includes(used)) users.add(fileName);
  const imports = [...users].map((path) => `import(\`./${basename(path)}\`)`);
  const fetched = `new Promise((onload, onerror) => self.decoders ? onload() : document.head.append(Object.assign(
    document.createElement('script'), { src: new URL('${script}', scriptAddress), onload, onerror })))`;
  return {
    name: 'decoders-on-demand',
    load: (id) => (basename(id) === name ? exported : null),
    transform: (part) =>
      imports.reduce((all, one) => all.replaceAll(one, `${fetched}.then(() => ${one})`), part),
  };
}

/**
 * A page without an origin cannot start the workshop's compiler, so it needs no editor for code.
 * @type {import('rolldown').Plugin}
 */
const withoutCodeEditor = {
  name: 'without-code-editor',
  load: {
    filter: { id: /[\\/]stage-screen-[\w-]{8}\.js$/ },
    handler: () => "throw new Error('The workshop needs a tab of its own.'); export {};",
  },
};

/**
 * The page has each lesson and challenge twice: alone, and in the download of all. One script needs it once,
 * so that download imports the single files.
 * @param {string} folder
 * @returns {import('rolldown').Plugin}
 */
function textsOnce(folder) {
  const singles = readdirSync(folder).filter((name) => /\.(lesson|challenge)-.*\.js$/.test(name));
  /** @type {(code: string, name: string, index: number) => string} */
  const importText = (code, name, index) => {
    const [literal] = /`.*`/s.exec(readFileSync(join(folder, name), 'utf8')) ?? [];
    if (literal === undefined || !code.includes(literal)) return code;
    return `import text${index} from './${name}';${code.replace(literal, ` text${index} `)}`;
  };
  return {
    name: 'texts-once',
    transform: (code, id) => (basename(id).startsWith('built-in-') ? singles.reduce(importText, code) : null),
  };
}

/**
 * @param {import('rolldown').InputOptions} options
 * @param {import('rolldown').OutputOptions} [format]
 */
export async function classic(options, format = {}) {
  const build = await rolldown({ platform: 'browser', logLevel: 'warn', ...options });
  const { output } = await build.generate({
    format: 'iife',
    codeSplitting: false,
    minify: true,
    ...format,
  });
  await build.close();
  return output[0].code;
}
