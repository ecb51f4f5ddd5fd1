export * from '../inputs/runbook_links.ts';
