/**
 * What single features add to the base's page. Every first visit loads this file, so all that is not tiny
 * comes with `import()`.
 */
import type { Extensions } from './app/extensions/extensions.ts';
import { lazyPart, lazyScreen } from './app/widgets/lazy-part.tsx';
import { findLiarOffer } from './features/course/challenges/ui/liar-offer.ts';
import { served as provedProtocols } from './features/proofs/protocols/served.ts';
import { saveItem } from './features/situations/ui/save-item.ts';
import { startIfPackage } from './features/teaching/sites/ui/package.ts';

export const extensions: Extensions = {
  screens: {
    sandbox: lazyScreen(() => import('./sandbox-screen.tsx'), 'SandboxScreen'),
    terms: lazyScreen(() => import('./features/course/pages/ui/glossary-screen.tsx'), 'GlossaryScreen'),
  },
  BelowScenarios: lazyPart(() => import('./features/situations/ui/situation-link.tsx'), 'SituationLink'),
  MoreKeys: lazyPart(() => import('./features/deck/ui/key-help.tsx'), 'KeyHelp'),
  saveItem,
  MovedAdvice: lazyPart(() => import('./features/course/pages/ui/moved-advice.tsx'), 'MovedAdvice'),
  provedProtocols,
  ProofLink: lazyPart(() => import('./features/proofs/ui/proof-link.tsx'), 'ProofLink'),
  findLiarOffer,
  startInSite: startIfPackage,
};
