/** The bar's search, without the manual and the scenarios. */
import { listAllPlaces } from '../../../src/app/shell/search/places.ts';
import { createSearch } from '../../../src/app/shell/search/ranking.ts';

export const search = createSearch(listAllPlaces([]));
