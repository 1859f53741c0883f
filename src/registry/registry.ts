/** One line for each feature. feature.ts says what a feature is, and features.ts puts them in order. */
export { attack } from '../features/attack/index.ts';
export { compare } from '../features/compare/index.ts';
export { course } from '../features/course/index.ts';
export { cut } from '../features/cut/index.ts';
export { deck } from '../features/deck/index.ts';
export { map } from '../features/map/index.ts';
export { market } from '../features/market/index.ts';
export { mining } from '../features/mining/index.ts';
export { practice } from '../features/practice/index.ts';
export { proofs } from '../features/proofs/index.ts';
export { rollup } from '../features/rollup/index.ts';
export { situations } from '../features/situations/index.ts';
export { teaching } from '../features/teaching/index.ts';
export { workshop } from '../features/workshop/index.ts';
export { worlds } from '../features/worlds/index.ts';
