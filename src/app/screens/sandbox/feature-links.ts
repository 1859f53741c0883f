/** What the features add to the sandbox. */
import type { SandboxLinks } from '../../routes/links.ts';

export const sandboxLinks = Object.entries(
  import.meta.glob<SandboxLinks>('../../../features/*/ui/links/sandbox.ts', { eager: true, import: 'links' }),
);
