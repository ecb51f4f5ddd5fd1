import { EventEmitter } from 'node:events';
import { expect, test } from '@jest/globals';
import { EXIT } from '../../model/exit_code.ts';
import type { Context } from '../cli/context.ts';
import { createTerminal } from '../cli/terminal.ts';
import { keepWatching } from './loop.ts';

test('it ends when the reader of its output has gone, as with `| head`', async () => {
  let lines = 0;
  const pipe = new EventEmitter();
  const closedPipe = Object.assign(pipe, {
    write: () => {
      lines++;
      pipe.emit('error', new Error('EPIPE'));
    },
  });
  const context = {
    terminal: createTerminal(closedPipe, closedPipe, {}),
    signals: { signal: new AbortController().signal },
  } as unknown as Context;
  const poll = async () => ({ sections: [], columns: [], nodes: [], line: 'well' });
  expect(await keepWatching(context, { title: 'watch', intervalSeconds: 60 }, poll)).toBe(EXIT.pass);
  expect(lines).toBeGreaterThan(0);
  expect(closedPipe.listenerCount('error')).toBe(0);
});
