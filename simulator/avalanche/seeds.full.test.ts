import { testManySeeds } from '../testing/seeds.ts';

testManySeeds('avalanche', { 'checked.final': 100, 'checked.accepted': 50 }, [
  'rare.laterView',
  'rare.hostileLeader',
  'rare.contested',
  'rare.acceptedContested',
  'rare.acceptedInHalt',
  'rare.fork',
  'checked.reversed',
  'evidence.ballots',
  'evidence.reports',
  'evidence.proposals',
  'evidence.certificates',
  'joint.messages',
  'joint.statements',
  'clients.retries',
  'polls.timeouts',
  'fault.crash',
  'fault.blackout',
]);
