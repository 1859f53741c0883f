/** The program that measures steady loads for the page, behind the worker border. */
import { createBirpc } from 'birpc';
import type { Port } from '../../../session/threads/connect.ts';
import { pageEvents } from '../begin.ts';
import type { Load } from '../model/steady/load.ts';
import { measureLoad, offer } from './measure.ts';

const calls = {
  offer: () => offer,
  measure: (id: string, load: Load) => measureLoad(id, load, pageEvents),
};

export type LoadCalls = typeof calls;

export function serveLoads(port: Port): void {
  createBirpc(calls, port);
}
