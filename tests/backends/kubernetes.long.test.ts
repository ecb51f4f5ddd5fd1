// @needs kubernetes
import { kubernetes } from './testing/kubernetes.ts';
import { testDefects } from './testing/suite.ts';

testDefects([kubernetes], { 'stale-after-loss': process.env.GAMEDAY_TEST_NETEM === 'no' && 'netem' });
