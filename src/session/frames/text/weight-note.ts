/** The key's note on the weights of blocks. A board that has no room for them leaves it out. */
export const WEIGHT_NOTE = 'Below each name is the block’s weight.';
