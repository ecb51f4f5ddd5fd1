/** The jobs of continuous integration. `jobs.test.ts` checks that they cover every test file and that the workflows run them. */
export interface Job {
  readonly when: 'pull request' | 'nightly' | 'weekly';
  /** The command that the workflows of GitHub and GitLab run. They add `--without` for what their runners lack. */
  readonly command: string;
  /** The key of `modes` in `stages.ts` that the command runs. */
  readonly mode: string;
  /** The stages that the command selects with `--only`. Absent: all stages of the mode. */
  readonly only?: readonly string[];
}

export const JOBS: readonly Job[] = [
  { when: 'pull request', command: 'npm test -- --strict', mode: 'test' },
  {
    when: 'pull request',
    command: 'npm run test:full -- --strict --only slow --only essential',
    mode: 'full',
    only: ['slow', 'essential'],
  },
  {
    when: 'nightly',
    command: 'npm run test:full -- --strict --only heavy --only full',
    mode: 'full',
    only: ['heavy', 'full'],
  },
  { when: 'weekly', command: 'npm run test:timed -- --strict', mode: 'timed' },
  { when: 'weekly', command: 'npm run test:kubernetes -- --strict', mode: 'kubernetes' },
];
