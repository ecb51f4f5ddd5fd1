// @needs quiet-machine
import { afterAll, beforeAll } from '@jest/globals';
import { describeWithDocker, importEmptyImage, works } from '../../orchestrator/backends/compose/testing/docker.ts';
import { whyNoOwnDisks } from '../../orchestrator/programs/disk/availability.ts';
import { describeWithNamespaces } from '../../orchestrator/testing/namespaces.ts';
import { compose, IMAGE } from './testing/compose.ts';
import { processes } from './testing/processes.ts';
import { testDefects } from './testing/suite.ts';

describeWithNamespaces('on processes', () => {
  describeWithDocker('and on Compose', () => {
    beforeAll(() => importEmptyImage(IMAGE));
    afterAll(() => void works('image', 'rm', IMAGE));
    testDefects([processes, compose], { 'no-fsync': whyNoOwnDisks() !== undefined && 'loop-devices' });
  });
});
