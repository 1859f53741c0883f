/** The base's sandbox, with the parts that features add to its first picture. */
import type { ReactNode } from 'react';
import { Sandbox } from './app/screens/sandbox/sandbox.tsx';
import { DECK_KEYS, SandboxFooter } from './features/deck/ui/in-sandbox.ts';
import { CreateDraftMenu } from './features/teaching/editor/ui/teach-with.tsx';

export function SandboxScreen(): ReactNode {
  return <Sandbox buttons={<CreateDraftMenu />} footer={<SandboxFooter />} moreKeys={DECK_KEYS} />;
}
