/** The parts of a liar's choice. They appear together, so they load as one file. */
export { ChoiceButtons, ChoiceQuestion } from './choice-controls.tsx';
export { ChoiceLayer } from './choice-layer.tsx';
