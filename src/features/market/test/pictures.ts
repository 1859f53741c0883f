/** What the pictures of this lab's manual show. `npm run pictures` takes them. */
import type { Visit } from '../../../../test/pictures/visit.ts';

export const scenes = {
  async contract(visit: Visit): Promise<void> {
    await visit.go('#/contracts/call');
  },
};
