/**
 * What a feature may export as `links` from the files of its `ui/links/`. Each place of the page finds the
 * files of one name, so it loads nothing for the sake of another place.
 */
import type { ComponentType } from 'react';
import type { ProofQuestion } from '../../core/proof/proof.ts';
import type { EngineApi } from '../../engine/engine.ts';
import type { GlossaryTerm } from '../format/glossary-file.ts';
import type { PageServices } from '../store/hooks/use-store.ts';
import type { NavEntry } from './entry.ts';

/** `protocol.ts`: cards for the parts of a protocol's page, which keeps those about its protocol. */
export type ProtocolLinks = {
  readonly [Part in 'proof' | 'lessons' | 'practice' | 'challenges']?: (
    protocol: string,
  ) => readonly NavEntry[];
};

/** `glossary.ts`: where a term can be seen. */
export interface GlossaryLinks {
  readonly findExample: (term: GlossaryTerm) => { readonly hash: string; readonly text: string } | null;
}

/** `learn.ts`: a way to practise, which Learn and the end of a chapter offer. */
export interface LearnLinks {
  /** Learn lists the cards by this number, the smallest first. */
  readonly order: number;
  readonly card: NavEntry;
  readonly cardsAfter?: (
    lessons: readonly Pick<NavEntry, 'protocol'>[],
    chapter?: string,
  ) => readonly NavEntry[];
  /** True if this browser keeps some progress in it. */
  readonly isBegun?: () => boolean;
}

/** `menu.ts`: saves what one screen shows. */
export interface MenuLinks {
  readonly screen: string;
  readonly title: string;
  readonly save: (engine: EngineApi) => Promise<void>;
}

/** `header.ts` and `scenarios.tsx`: a button in the sandbox's header, or below its list of scenarios. */
export interface ButtonLinks {
  readonly Button: ComponentType;
}

/** `algorithm.ts`: where the proof for a protocol, or for its changed rules, can be read. */
export interface AlgorithmLinks {
  readonly hashOfProof: (question: ProofQuestion) => string;
}

/** `sandbox.ts`: what stands below the sandbox's transport, and what further letter keys do. */
export interface SandboxLinks {
  readonly Footer: ComponentType;
  /** Makes the sandbox show its next run in large type. */
  readonly present?: () => void;
  readonly keys: Readonly<Record<string, (page: PageServices) => void>>;
}

/** `moved.ts`: what a visitor should take along when the site has moved. */
export interface MovedLinks {
  readonly says: string;
  readonly action: string;
  readonly save: (page: PageServices) => Promise<void>;
}

/** `share.ts`: the link that Share and embeds offer for a screen. */
export interface ShareLinks {
  /** Removes from an address what its readers must not get. */
  readonly forSharing: (link: string) => string;
}
