/** What a test with containers needs. Scripts, which cannot load Jest, import `containers.ts`. */
import { describeWith } from '../../../../basics/testing/needs.ts';
import { works } from './containers.ts';

export * from './containers.ts';

export const describeWithDocker = describeWith(
  'docker',
  process.platform === 'linux' && works('compose', 'version') && works('ps'),
);
