/** `gameday search`: runs short experiments until a safety checker objects, and shrinks the finding to a small scenario. */
export type { Incident } from './exploration.ts';
export type { FindingResult } from './finding.ts';
export type { SearchResult } from './search.ts';
export { type SearchOptions, searchSystem } from './search_system.ts';
export type { SearchHost } from './trial_runner.ts';
