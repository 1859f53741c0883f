/** The address of personal homework. Its `file` holds the title and the rules, with a checksum. */
import * as v from 'valibot';
import { defineRoute } from '../../../../app/routes/route.ts';

export const homeworkRoute = defineRoute(
  '/homework',
  v.strictObject({ file: v.string() }, 'the homework in the link'),
);
