/** Runs the measurements of a dragged fault alone, on the built page. */
import { measureDrag } from './browser-drag.ts';
import { prepareGround } from './browser-page.ts';

const ground = await prepareGround('dist');
try {
  await measureDrag(ground, (name, value, unit) => process.stdout.write(`${name}: ${value} ${unit}\n`));
} finally {
  await ground.close();
}
