/** `gameday bench search`: which bugs `gameday search` finds and how soon, beside an older search and beside random faults. */
import type { Bench } from '../orchestrator/model/benchmark.ts';
import { KNOWN } from './search/known.ts';
import { measureSearches } from './search/measure.ts';
import { PLANTED } from './search/planted/bugs.ts';
import { PUBLISHED } from './search/published/bugs.ts';
import { NEW } from './search/second_store/bugs.ts';

export const search: Bench = {
  name: 'search',
  summary: 'which planted and published bugs `gameday search` finds, and how soon; it takes hours',
  takes: ['half', 'bugs', 'seeds', 'minutes', 'contenders', 'jobs', 'against', 'mended', 'titles', 'results', 'report'],
  run: (context) => measureSearches([...PLANTED, ...PUBLISHED, ...KNOWN, ...NEW], context),
};
