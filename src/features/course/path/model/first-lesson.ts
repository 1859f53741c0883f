/** The introduction, which Home's button starts. Home loads no lesson file, so a test compares the two. */
export const FIRST_LESSON = { id: 'twenty-minutes', minutes: 20 } as const;
