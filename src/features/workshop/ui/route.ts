/** The addresses of the workshop. Without a stage or a file, it is the overview. */
import * as v from 'valibot';
import { defineRoute } from '../../../app/routes/route.ts';

export const workshopRoute = defineRoute(
  '/workshop/:stage?',
  v.strictObject({ stage: v.optional(v.string()), file: v.optional(v.string()) }, 'only a stage'),
);
