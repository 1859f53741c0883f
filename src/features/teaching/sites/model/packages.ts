/**
 * The built page as a zip: plain for any web server, or as a content package of SCORM 1.2 (ADL, The SCORM
 * Content Aggregation Model, 2001, section 2.3).
 */

import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { escapeXml } from '../../../../core/text/markup.ts';
import { asCourse, type Material } from './material.ts';
import { writeZip } from './write-zip.ts';

/** The files of the built page, by path. */
export type PageFiles = ReadonlyMap<string, Uint8Array>;

/** The build lists all its other files there, each with its digest. */
export const LIST = 'files.json';

const HOW = `Quorumscope is a folder of static files. It contacts no other host.

Copy this folder to any web server, and open its address. Browsers do not start the page from a disk.
To try it on your own machine, run this command in the folder, and open http://localhost:8000/

    python3 -m http.server --bind 127.0.0.1

licenses.md has the licences of the libraries. The texts of lessons and challenges are under CC BY 4.0.
`;

export function pageZip(page: PageFiles): Uint8Array<ArrayBuffer> {
  const files = [...page, ['README.txt', HOW] as const];
  return writeZip(new Map(files.map(([path, data]) => [`quorumscope/${path}`, data])));
}

/**
 * A service worker would outlast the package on the site. No package holds a stage of the workshop, and its
 * lessons and challenges do not need the manual.
 */
export function isInScorm(path: string): boolean {
  if (['manual/', 'offline/'].some((start) => path.startsWith(start))) return false;
  return path !== 'sw.js' && path !== LIST && !path.includes('/workshop.');
}

/** The first file carries the course. */
export function scormZip(page: PageFiles, material: Material): Checked<Uint8Array<ArrayBuffer>> {
  const course = encodeLink(asCourse(material));
  if (course === null) return refuse('expected a file that fits into a link, found a longer one');
  const files = new Map<string, Uint8Array | string>([...page].filter(([path]) => isInScorm(path)));
  const index = new TextDecoder('utf-8').decode(page.get('index.html') ?? new Uint8Array());
  // The package chooses its own screen, so the address says nothing about the files that it needs.
  files.set('index.html', index.replace('<html', `<html data-scorm="${course}" data-preload="off"`));
  return accept(
    writeZip(new Map([['imsmanifest.xml', buildManifest(material, [...files.keys()])], ...files])),
  );
}

/** A site must keep a title of this many characters. */
const TITLE_CHARACTERS = 200;

function buildManifest({ id, title }: Material, paths: readonly string[]): string {
  const name = escapeXml([...title].slice(0, TITLE_CHARACTERS).join(''));
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="quorumscope-${id}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${name}</title>
      <item identifier="item" identifierref="page">
        <title>${name}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
${paths.map((path) => `      <file href="${escapeXml(path)}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}
