import { EventEmitter } from 'node:events';
import { expect, test } from '@jest/globals';
import type { Context } from '../../../../orchestrator/commands/cli/context.ts';
import { createTerminal } from '../../../../orchestrator/commands/cli/terminal.ts';
import { EXIT } from '../../../../orchestrator/model/exit_code.ts';
import { watchCommand } from './watch.ts';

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
  expect(
    await watchCommand(context, { title: 'watch', urls: [], intervalSeconds: 60, next: { verify: '', resync: '' } }),
  ).toBe(EXIT.pass);
  expect(lines).toBeGreaterThan(0);
  expect(closedPipe.listenerCount('error')).toBe(0);
});
