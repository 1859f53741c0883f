/** The program that packs the page's files, behind the worker border. */
import { createBirpc } from 'birpc';
import { accept, type Checked } from '../../../../core/scenario/problem.ts';
import type { Port } from '../../../../session/threads/connect.ts';
import type { Material } from '../model/material.ts';
import { type PageFiles, pageZip, scormZip } from '../model/packages.ts';

export interface PackerCalls {
  /** A SCORM package of the material, or the whole page if there is none. */
  pack(page: PageFiles, material: Material | undefined): Checked<Uint8Array<ArrayBuffer>>;
}

export function servePacker(port: Port): void {
  const calls: PackerCalls = {
    pack: (page, material) => (material === undefined ? accept(pageZip(page)) : scormZip(page, material)),
  };
  createBirpc(calls, { on: port.on, post: (message) => port.post(message) });
}
