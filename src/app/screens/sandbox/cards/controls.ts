/**
 * The controls that every visit of the sandbox needs, but that the picture does not wait for. They load as
 * one file, which compresses better than one for each.
 */
export { AlgorithmButton } from '../../../algorithm/algorithm-button.tsx';
export { FaultToolbar } from '../../../controls/fault-tools/toolbar.tsx';
export { HeaderBar } from '../../../controls/header/header.tsx';
export { SidePanel } from './side-panel.tsx';
