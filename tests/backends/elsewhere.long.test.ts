// @needs quiet-machine
import { afterAll, beforeAll } from '@jest/globals';
import { describeWith } from '../../basics/testing/needs.ts';
import { describeWithDocker, importEmptyImage, works } from '../../orchestrator/backends/compose/testing/docker.ts';
import { IMAGE } from './testing/compose.ts';
import { elsewhere } from './testing/elsewhere.ts';
import { testDefects } from './testing/suite.ts';

describeWithDocker('elsewhere', () => {
  describeWith('root', process.getuid?.() === 0)('with hooks', () => {
    beforeAll(() => importEmptyImage(IMAGE));
    afterAll(() => void works('image', 'rm', IMAGE));
    testDefects([elsewhere]);
  });
});
