/** The bar's search, without the manual and the scenarios. */
import { setExtensions } from '../../../src/app/extensions/extensions.ts';
import { listAllPlaces } from '../../../src/app/shell/search/places.ts';
import { createSearch } from '../../../src/app/shell/search/ranking.ts';
import { extensions } from '../../../src/extensions.ts';

setExtensions(extensions);

export const search = createSearch(listAllPlaces([]));
