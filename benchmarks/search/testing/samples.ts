import type { Bug } from '../bug.ts';

/** A bug of the store of the drills, which loses writes without any fault. */
export function sampleBug(fields: Partial<Bug> = {}): Bug {
  return {
    id: 'lost',
    half: 'tuning',
    title: 'The store forgets a write',
    link: '',
    manifest: 'benchmarks/search/testing/system.ts',
    affected: { defect: 'lost-write' },
    mended: { defect: 'none' },
    nodes: 1,
    scenario: '',
    symptoms: [{ checker: 'durability' }],
    ...fields,
  };
}
