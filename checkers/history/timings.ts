// Forwards to the new place until the importers have followed.
export * from '../../orchestrator/inputs/history/timings.ts';
