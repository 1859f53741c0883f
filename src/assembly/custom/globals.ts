/** The globals that the fence refuses by name, whether or not its host has them. */

/** They are part of the language, so `typeof` finds them, although the code cannot use them. */
export const unusableGlobals: readonly string[] = [
  'eval',
  'Promise',
  'Date',
  'WeakRef',
  'FinalizationRegistry',
  'SharedArrayBuffer',
];

/** The ones of Node and of browsers that code is likeliest to ask for. */
export const hostGlobals: readonly string[] = ['process', 'Buffer', 'global', 'fetch', 'window', 'document'];
