// @needs kubernetes
import { kubernetes } from './testing/kubernetes.ts';
import { testDefects } from './testing/suite.ts';

testDefects([kubernetes]);
