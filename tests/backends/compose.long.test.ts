// @needs quiet-machine
import { afterAll, beforeAll } from '@jest/globals';
import { describeWithDocker, importEmptyImage, works } from '../../orchestrator/backends/compose/testing/docker.ts';
import { compose, IMAGE } from './testing/compose.ts';
import { testDefects } from './testing/suite.ts';

describeWithDocker('in a Compose project', () => {
  beforeAll(() => importEmptyImage(IMAGE));
  afterAll(() => void works('image', 'rm', IMAGE));
  testDefects(compose);
});
