/** The faults that a scenario has in its settings, and not in its commands. */
import { getManifest } from '../../../assembly/loaded.ts';
import { listSetThresholds } from '../../../core/kernel/options.ts';
import type { Scenario } from '../../../core/scenario/types.ts';

interface SettingFault {
  readonly id: string;
  readonly name: string;
  readonly sentence: string;
  isIn(scenario: Scenario): boolean;
  removeFrom(scenario: Scenario): Scenario;
}

const SETTING_FAULTS: readonly SettingFault[] = [
  {
    id: 'bugs',
    name: 'the change to the rules',
    sentence: 'The rules of the protocol are changed.',
    isIn: ({ protocol }) => protocol.bugs.length + listThresholds(protocol).length > 0,
    removeFrom: (scenario) => ({ ...scenario, protocol: withUsualRules(scenario.protocol) }),
  },
  {
    id: 'ledger',
    name: 'the bug in the ledger',
    sentence: 'Some replicas have a bug in their ledger.',
    isIn: ({ applicationBugs = [] }) => applicationBugs.length > 0,
    removeFrom: (scenario) => ({ ...scenario, applicationBugs: [] }),
  },
  {
    id: 'cuts',
    name: 'the links cut from the start',
    sentence: 'Some links are cut from the start',
    isIn: ({ network }) => network.links.some(({ cut }) => cut),
    removeFrom: (scenario) => {
      const links = scenario.network.links.map(({ cut: _cut, ...link }) => link);
      return { ...scenario, network: { ...scenario.network, links } };
    },
  },
  {
    id: 'losses',
    name: 'the network’s random losses',
    sentence: 'The network loses messages at random.',
    isIn: ({ network }) => network.lossRate > 0 || network.links.some(({ lossRate }) => lossRate),
    removeFrom: (scenario) => {
      const links = scenario.network.links.map(({ lossRate: _lossRate, ...link }) => link);
      return { ...scenario, network: { ...scenario.network, lossRate: 0, links } };
    },
  },
];

export function listSettingFaults(scenario: Scenario): readonly SettingFault[] {
  return SETTING_FAULTS.filter(({ isIn }) => isIn(scenario));
}

function listThresholds({ id, options }: Scenario['protocol']): readonly string[] {
  return listSetThresholds(getManifest(id).options, options.own).map(({ name }) => name);
}

function withUsualRules(protocol: Scenario['protocol']): Scenario['protocol'] {
  const { own = {}, ...shared } = protocol.options;
  const thresholds = listThresholds(protocol);
  const kept = Object.entries(own).filter(([name]) => !thresholds.includes(name));
  const options = { ...shared, ...(kept.length > 0 && { own: Object.fromEntries(kept) }) };
  return { ...protocol, options, bugs: [] };
}
