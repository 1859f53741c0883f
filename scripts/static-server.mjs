/**
 * A small static file server for the built page, reachable from this machine only. `npm start` and the
 * browser tests use it; the tests serve the page below a sub-path, as a static host might. Imports only
 * Node's own modules.
 */
import { once } from 'node:events';
import { createReadStream, readFileSync } from 'node:fs';
import { readFile, realpath, stat } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, resolve, sep } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';

const HOST = '127.0.0.1';
/** This file states a policy of its own. Under the page's policy too, it could start no worker. */
const WORKSHOP_FRAME = /^[^/]+\/workshop\.frame-\w{8}\.html$/;

const COMPRESSIBLE = /^text\/|json|svg|wasm/;

/** By path: the last version of a file that was compressed. @type {Map<string, [string, Buffer]>} */
const compressedFiles = new Map();

/** @type {Record<string, string>} */
export const CONTENT_TYPES = {
  '.css': 'text/css; charset=utf-8',
  '.csv': 'text/csv; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.map': 'application/json; charset=utf-8',
  '.md': 'text/plain; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json; charset=utf-8',
  '.woff2': 'font/woff2',
};

/**
 * @typedef {object} Served
 * @property {string} address the page's address
 * @property {() => Promise<void>} close
 */

/**
 * The text to serve in place of a file, or null. `built` reads the file, and is empty if there is none.
 * @typedef {(path: string, built: () => string) => string | null} Rewrite
 */

/**
 * Serves a folder. Port 0 is any that is free.
 * @param {{ root: string, base?: string, port: number, rewrite?: Rewrite }} options
 * @returns {Promise<Served>}
 */
export async function serve({ root, base = '/', port, rewrite = () => null }) {
  const folder = await realpath(resolve(root));
  const policy = readSecurityPolicy(join(folder, 'index.html'));
  const server = createServer((request, response) => {
    answer(request, response, { folder, base, policy, rewrite }).catch(() =>
      refuse(response, 500, 'Internal error'),
    );
  });
  await once(server.listen(port, HOST), 'listening');
  const bound = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {
    address: formatAddress(bound.port, base),
    close: () =>
      new Promise((done) => {
        server.close(() => done());
        server.closeAllConnections();
      }),
  };
}

/** @param {number} port */
export function formatAddress(port, base = '/') {
  return `http://${HOST}:${port}${base}`;
}

/**
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 * @param {{ folder: string, base: string, policy: string | null, rewrite: Rewrite }} site
 */
async function answer(request, response, { folder, base, policy, rewrite }) {
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.setHeader('Allow', 'GET, HEAD');
    return refuse(response, 405, 'Only GET and HEAD are answered');
  }
  const path = decodeUrlPath(request.url ?? '/');
  if (path === null) return refuse(response, 400, 'Malformed address');
  if (`${path}/` === base) return redirect(response, base);
  if (!path.startsWith(base)) return refuse(response, 404, 'Not found');
  const name = path.slice(base.length) || 'index.html';
  const file = await resolveFile(folder, name);
  response.setHeader('X-Content-Type-Options', 'nosniff');
  if (policy !== null && !WORKSHOP_FRAME.test(name)) response.setHeader('Content-Security-Policy', policy);
  const text = rewrite(name, () => (file === null ? '' : readFileSync(file.path, 'utf8')));
  if (text !== null) return answerPrivately(request, response, name, text);
  if (file === null) return refuse(response, 404, 'Not found');
  const isHashed = /[\\/]assets[\\/][^\\/]+-[\w-]{8}\.\w+$/.test(file.path);
  const type = CONTENT_TYPES[extname(file.path).toLowerCase()] ?? 'application/octet-stream';
  const compressed = COMPRESSIBLE.test(type) && acceptsGzip(request) ? await compress(file) : null;
  if (compressed !== null) response.setHeader('Content-Encoding', 'gzip');
  response.writeHead(200, {
    'Content-Type': type,
    'Content-Length': compressed?.length ?? file.size,
    Vary: 'Accept-Encoding',
    'Cache-Control': isHashed ? 'public, max-age=31536000, immutable' : 'no-cache',
  });
  if (request.method === 'HEAD') return response.end();
  if (compressed !== null) return response.end(compressed);
  createReadStream(file.path)
    .on('error', () => response.destroy())
    .pipe(response);
}

/** @param {import('node:http').IncomingMessage} request */
function acceptsGzip({ headers }) {
  const offer = /\bgzip\s*(?:;\s*q=([\d.]+))?/i.exec(String(headers['accept-encoding']));
  return offer !== null && Number(offer[1] ?? 1) > 0;
}

/** @param {{ path: string, size: number, changedAt: number }} file */
async function compress({ path, size, changedAt }) {
  const version = `${changedAt} ${size}`;
  const [knownVersion, known] = compressedFiles.get(path) ?? [];
  if (known !== undefined && knownVersion === version) return known;
  const compressed = await promisify(gzip)(await readFile(path));
  compressedFiles.set(path, [version, compressed]);
  return compressed;
}

/**
 * A rewritten file may hold the user's own code, which other sites in the same browser must not read.
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 * @param {string} name
 * @param {string} text
 */
function answerPrivately(request, response, name, text) {
  if (!/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(request.headers.host ?? ''))
    return refuse(response, 403, `Open this page at ${HOST}`);
  response.writeHead(200, {
    'Content-Type': CONTENT_TYPES[extname(name)] ?? 'text/plain',
    'Cache-Control': 'no-store',
    'Cross-Origin-Resource-Policy': 'same-origin',
  });
  response.end(text);
}

/**
 * The decoded path of an address, or null if it is malformed.
 * @param {string} url
 */
function decodeUrlPath(url) {
  try {
    const path = decodeURIComponent(url.split(/[?#]/, 1)[0] ?? '/');
    return path.includes('\0') || path.includes('\\') ? null : path;
  } catch {
    return null;
  }
}

/**
 * The file below `folder` with this path. Null if there is none, or if the path or a link leads out of the
 * folder.
 * @param {string} folder
 * @param {string} path
 */
async function resolveFile(folder, path) {
  const wanted = path.endsWith('/') ? `${path}index.html` : path;
  try {
    const real = await realpath(join(folder, wanted));
    if (!real.startsWith(folder + sep) || wanted.split('/').includes('..')) return null;
    const found = await stat(real);
    return found.isFile() ? { path: real, size: found.size, changedAt: found.ctimeMs } : null;
  } catch {
    return null;
  }
}

/**
 * The page's Content-Security-Policy, to send with every file. The page states it itself, but a worker takes
 * its policy from its own response.
 * @param {string} page
 * @returns {string | null}
 */
function readSecurityPolicy(page) {
  try {
    const html = readFileSync(page, 'utf8');
    return /http-equiv="Content-Security-Policy"\s+content="([^"]+)"/.exec(html)?.[1] ?? null;
  } catch {
    return null;
  }
}

/**
 * @param {import('node:http').ServerResponse} response
 * @param {number} status
 * @param {string} text
 */
function refuse(response, status, text) {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  response.writeHead(status, {
    'Content-Type': 'text/plain; charset=utf-8',
    'X-Content-Type-Options': 'nosniff',
  });
  response.end(`${text}\n`);
}

/**
 * @param {import('node:http').ServerResponse} response
 * @param {string} location
 */
function redirect(response, location) {
  response.writeHead(301, { Location: location });
  response.end();
}
