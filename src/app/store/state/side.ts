/** The cards of the sandbox, and the views of its panel. */

export type CardName = 'stage' | 'board' | 'panel';

/** The panel's tabs. The last one lists the other views. */
export const PANEL_TABS = ['inside', 'events', 'network', 'verdicts', 'more'] as const;

export const MORE_VIEWS = [
  'replica',
  'quorum',
  'evidence',
  'why',
  'search',
  'metrics',
  'branches',
  'mailbox',
  'members',
  'protocol',
  'notes',
  'table',
] as const;

/** The views that an address names with `tool=`. It names all others with `tab=`. */
export const TOOL_VIEWS = ['why', 'search', 'branches', 'mailbox', 'members', 'compose'] as const;

type PanelTab = (typeof PANEL_TABS)[number];
/** `compose` is not listed. It opens from the menu of the replica that is to lie. */
export type SideView = PanelTab | (typeof MORE_VIEWS)[number] | 'compose';
export type Tool = (typeof TOOL_VIEWS)[number];

export function tabForView(view: SideView): PanelTab {
  return PANEL_TABS.find((tab) => tab === view) ?? 'more';
}

export function isTool(view: SideView | null): view is Tool {
  return TOOL_VIEWS.some((tool) => tool === view);
}
