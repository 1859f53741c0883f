/** Lucide has no types for the modules of single icons, which hold the shapes that a canvas needs. */
declare module 'lucide-react/dist/esm/icons/*' {
  export const __iconData: {
    readonly node: readonly (readonly [tag: string, attributes: Readonly<Record<string, string>>])[];
  };
}
