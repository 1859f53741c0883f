/** "Teach with it" in the sandbox's header. */
import type { ButtonLinks } from '../../../../app/routes/links.ts';
import { CreateDraftMenu } from '../../editor/ui/teach-with.tsx';

export const links: ButtonLinks = { Button: CreateDraftMenu };
