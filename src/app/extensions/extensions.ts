/**
 * The places of the page that one feature fills. The entry passes them in before the page is first drawn
 * (src/extensions.ts). The base works without any of them.
 */
import type { ComponentProps, ComponentType, ReactNode } from 'react';
import type { ProofQuestion } from '../../core/proof/proof.ts';
import type { EngineApi } from '../../engine/engine.ts';
import type { RunInfo } from '../../session/open/run-info.ts';

export interface Extensions extends SiteParts {
  /** These stand in for the base's screens of the same names, which they show with further parts. */
  readonly screens?: Readonly<Record<string, ComponentType>>;
  /** Stands below the sandbox's list of scenarios. */
  readonly BelowScenarios?: ComponentType;
  /** Further rows for the menu's list of keys. */
  readonly MoreKeys?: ComponentType;
  /** The menu's item that saves what one screen shows. */
  readonly saveItem?: SaveItem;
  /** Says what a visitor should take along when the site has moved. It gets the button that leaves. */
  readonly MovedAdvice?: ComponentType<{ readonly children: ReactNode }>;
  /** The ids of the protocols that have a proof. */
  readonly provedProtocols?: readonly string[];
  readonly ProofLink?: ComponentType<ProofLinkProps>;
  /** A way to find out who the run's hidden liar is. */
  readonly findLiarOffer?: (run: RunInfo) => { readonly text: string; readonly hash: string } | null;
  /** Prepares a page that is a part of another site, and keeps no offline copy. Null for any other page. */
  readonly startInSite?: (engine: EngineApi) => Promise<SiteParts> | null;
}

/** What differs in a page that is a part of another site. */
export interface SiteParts {
  /** Stands in place of the bar's links and its search. */
  readonly barStart?: ReactNode;
  /** Stands in place of the manual. */
  readonly Help?: ComponentType<{ readonly onLeave?: () => void }>;
}

export interface SaveItem {
  readonly screen: string;
  readonly title: string;
  readonly save: (engine: EngineApi) => Promise<void>;
}

export interface ProofLinkProps extends ComponentProps<'a'> {
  /** The protocol, and the changes of its rules. */
  readonly question: ProofQuestion;
}

export let extensions: Extensions = {};

export function setExtensions(given: Extensions): void {
  extensions = given;
}
