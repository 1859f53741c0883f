/** Runs the measurements of a dragged fault on `dist` or on the built pages that are named. */
import { measureDrag } from './browser-drag.ts';
import { prepareGround } from './browser-page.ts';

const named = process.argv.slice(2);
for (const root of named.length > 0 ? named : ['dist']) {
  const ground = await prepareGround(root);
  try {
    await measureDrag(ground, (name, value, unit) => console.log(`${root}, ${name}: ${value} ${unit}`));
  } finally {
    await ground.close();
  }
}
