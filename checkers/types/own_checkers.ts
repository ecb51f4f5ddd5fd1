// Forwards to the new place until the importers have followed.
export type { OwnCheckersSource } from '../../orchestrator/model/checkers.ts';
