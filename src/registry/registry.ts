/** One line for each lab. lab.ts says what a lab is, and labs.ts puts them in order. */
export { attack } from '../features/attack/index.ts';
export { compare } from '../features/compare/index.ts';
export { cut } from '../features/cut/index.ts';
export { map } from '../features/map/index.ts';
export { market } from '../features/market/index.ts';
export { mining } from '../features/mining/index.ts';
export { rollup } from '../features/rollup/index.ts';
export { worlds } from '../features/worlds/index.ts';
