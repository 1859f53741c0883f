/** The cards of this lab's pages. Learn loads this file, so it imports no code of the lab. */
import type { LabEntry } from '../../../app/routes/lab-entries.ts';
import { abouts } from '../../../app/routes/protocols.ts';
import { maxProtocols } from './limits.ts';

export const entry: LabEntry = {
  hash: '#/compare',
  order: 15,
  name: 'The race',
  title: 'Which protocol is faster?',
  says: 'Race several protocols with the same payment, network and fault.',
  hashForProtocols: (ids) => (canRace(ids) ? `#/compare?protocols=${ids.join()}` : undefined),
  figure: (
    <>
      <path className="thin" d="M20 32H180M20 66H180" />
      <path d="M24 32V25H46V32M46 32V8H68V32M68 32V5H90V32" />
      <path d="M24 66V58H156V66M46 58V66M68 58V66M90 58V66M112 58V66M134 58V66" />
      <circle className="solid" cx="100" cy="26" r="5" />
      <circle className="solid" cx="166" cy="60" r="5" />
      <path className="accent" d="M118 2V70" />
    </>
  ),
};

export const steadyEntry: LabEntry = {
  hash: '#/throughput',
  order: 16,
  name: 'Throughput',
  title: 'Do more replicas make it faster?',
  says: 'Put protocols under a steady load, and see whose connection is the bottleneck.',
  figure: (
    <>
      <path className="thin" d="M20 4V68H180" />
      <path d="M32 10L76 14L120 19L168 23" />
      <path className="accent" d="M32 20L76 44L120 54L168 60" />
      <circle className="solid" cx="168" cy="23" r="4" />
      <circle className="solid" cx="168" cy="60" r="4" />
    </>
  ),
};

export const tableEntry: LabEntry = {
  hash: '#/choose',
  order: 99,
  chapter: '9',
  name: 'The table of all protocols',
  title: 'Which protocol would you choose?',
  says: 'Compare the assumptions, latency, messages and finality of all protocols.',
  figure: (
    <>
      <path className="thin" d="M20 20H180M20 36H180M20 52H180M70 4V68M125 4V68" />
      <path d="M26 12H56M26 28H62M26 44H50M26 60H58" />
      <path className="solid" d="M76 9h20v6H76ZM76 25h42v6H76ZM76 41h14v6H76ZM76 57h30v6H76Z" />
      <path className="solid" d="M131 9h44v6H131ZM131 25h12v6H131ZM131 41h8v6H131ZM131 57h26v6H131Z" />
      <rect className="accent" x="17" y="36" width="166" height="16" rx="3" />
    </>
  ),
};

/** Only a protocol with a log can take the race's payment. */
function canRace(ids: readonly string[]): boolean {
  return ids.length <= maxProtocols && ids.every((id) => abouts.get(id)?.classic !== true);
}
