/** Writing a protocol in the browser, stage by stage. */
import type { Feature } from '../../registry/feature.ts';

export const workshop: Feature = { id: 'workshop', order: 5 };
