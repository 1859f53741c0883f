/** Matches the address without a path. It opens the sandbox, unless a feature has a screen there. */
export const ROOT = /^(#?\/?|#\/\?.*)$/;
