/** What `quorumscope try` said last. The shell asks for it, and the screen of its answer shows it. */
import { create } from 'zustand';
import type { OwnNews } from '../../../explore/own/text/news.ts';

/** `news` is undefined until the first answer, and null once `try` has stopped. */
export const useOwnNews = create<{ readonly news?: OwnNews | null }>(() => ({}));
