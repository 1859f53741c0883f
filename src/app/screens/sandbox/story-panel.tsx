/** The story panel with its tabs: events, protocol and notes. */
import { Tabs } from 'radix-ui';
import { NotesTab } from '../../../course/lecture/ui/notes-tab.tsx';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import type { StoryTab } from '../../store/state/teaching.ts';
import { FeedPanel } from '../../story/feed.tsx';
import { ProtocolTab } from '../../story/protocol-tab.tsx';
import '../../widgets/shared.css';
import './story-panel.css';

const TABS: readonly { readonly id: StoryTab; readonly title: string }[] = [
  { id: 'events', title: 'Events' },
  { id: 'protocol', title: 'Protocol' },
  { id: 'notes', title: 'Notes' },
];

export function StoryPanel() {
  const { store } = usePage();
  const tab = useUi((state) => state.storyTab);
  const notes = useUi((state) => state.info?.notes.length ?? 0);
  return (
    <Tabs.Root
      className="tale"
      value={tab}
      onValueChange={(value) => store.setState({ storyTab: value as StoryTab })}
    >
      <Tabs.List className="tale-tabs" aria-label="Story">
        {TABS.map(({ id, title }) => (
          <Tabs.Trigger key={id} value={id} className="tale-tab">
            {title}
            {id === 'notes' && notes > 0 && <span className="tale-count">{notes}</span>}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      <Tabs.Content value="events" className="tale-body">
        <FeedPanel />
      </Tabs.Content>
      <Tabs.Content value="protocol" className="tale-body">
        <ProtocolTab />
      </Tabs.Content>
      <Tabs.Content value="notes" className="tale-body">
        <NotesTab />
      </Tabs.Content>
    </Tabs.Root>
  );
}
