import { expect, test } from '@jest/globals';
import { Command } from 'commander';
import { declareInit } from './flags.ts';

test('--set is split as Helm splits it', () => {
  const command = new Command();
  declareInit(command, new Proxy({}, { get: () => () => () => {} }) as never);
  command.parseOptions(['--set', String.raw`a=1,b={x,y},c\.d=p\,q=r`, '--set', 'e=']);
  expect(command.opts().set).toEqual({ a: '1', b: '{x,y}', 'c\\.d': 'p,q=r', e: '' });
});
