// @needs quiet-machine
import { whyNoOwnDisks } from '../../orchestrator/programs/disk/availability.ts';
import { describeWithNamespaces } from '../../orchestrator/testing/namespaces.ts';
import { processes } from './testing/processes.ts';
import { testDefects } from './testing/suite.ts';

describeWithNamespaces('as processes', () => {
  testDefects(processes, { 'no-fsync': whyNoOwnDisks() !== undefined && 'loop-devices' });
});
