import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, jest, test } from '@jest/globals';
import { UpdateLog } from './update_log.ts';

test('the updates of one turn share one sync, and nothing is sent before it', async () => {
  using directory = fs.mkdtempDisposableSync(join(tmpdir(), 'update-log-'));
  const path = join(directory.path, 'updates');
  const log = new UpdateLog(path);
  const events: string[] = [];
  using _sync = jest.spyOn(fs, 'fdatasyncSync').mockImplementation(() => {
    events.push(`sync ${fs.readFileSync(path).toString('latin1', 0, 14).replace(/\W/g, '')}`);
  });
  for (const update of ['one', 'two']) {
    // In the order of y-websocket, which sends first.
    log.hold(() => events.push(`send ${update}`));
    log.append(Buffer.from(update));
  }
  await new Promise(setImmediate);
  expect(events).toEqual(['sync onetwo', 'send one', 'send two']);
});
