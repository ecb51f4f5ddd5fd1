import { channel } from 'node:diagnostics_channel';
import { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, jest, test } from '@jest/globals';
import { CommanderError } from 'commander';
import { createColors } from '../../../basics/text_stream.ts';
import { GamedayError, problemsError } from '../../model/error.ts';
import { complaint, errorDocument } from './error_document.ts';
import { showPrograms } from './verbose.ts';

const cli = { root: '/opt/gameday', workingDirectory: '/', terminal: { errColors: createColors(false) } };
const describeError = (error: unknown, isVerbose: boolean) => complaint(cli as never, error, isVerbose);

const problem = { severity: 'error', file: 'x.yaml', line: 7, column: 1, message: 'unknown field "node"' } as const;

test.each([
  [
    'a flag that nobody knows',
    new CommanderError(1, 'commander.unknownOption', "error: unknown option '--x'"),
    'USAGE',
  ],
  ['a mistake on the command line', new GamedayError('USAGE', 'say which system'), 'USAGE'],
  ['a port in use', Object.assign(new Error('port 8080 is held'), { code: 'PORT_IN_USE' }), 'PORT_IN_USE'],
  ['a mistake in the program', new TypeError('x is undefined'), 'INTERNAL'],
])('%s has a code', (_, error, code) => {
  const document = errorDocument(error, 2);
  expect(document).toMatchObject({ exitCode: 2, error: { code, message: error.message.replace('error: ', '') } });
});

test('mistakes in a scenario keep their places', () => {
  expect(errorDocument(problemsError('SCENARIO_INVALID', [problem]), 2).error).toMatchObject({
    code: 'SCENARIO_INVALID',
    problems: [problem],
  });
});

test("Node's own errors are bugs and keep their stack, unless a system call failed", () => {
  const thrown = (work: () => unknown) => {
    try {
      return work();
    } catch (error) {
      return error;
    }
  };
  const bug = thrown(() => join(undefined as never));
  expect(errorDocument(bug, 4).error.code).toBe('INTERNAL');
  expect(describeError(bug, false)).toMatch(/\n {4}at .*\nhint: this is a bug/s);
  expect(
    describeError(
      thrown(() => readFileSync('/no/such/file')),
      false,
    ),
  ).toBe("ENOENT: no such file or directory, open '/no/such/file'");
});

test('an expected error shows its hint, and with --verbose its code, stack and cause', () => {
  const error = new GamedayError('COMPOSE', 'no Docker', { hint: 'install it', cause: new Error('spawn failed') });
  expect(describeError(error, false)).toBe('no Docker\nhint: install it');
  expect(describeError(error, true)).toMatch(
    /^\[COMPOSE\] .*no Docker\n {4}at .*caused by Error: spawn failed.*hint: install it$/s,
  );
});

test('--verbose shows no password', () => {
  const commandLineOf = (spawnargs: string[]) => {
    const child = Object.assign(new EventEmitter(), { pid: 7, spawnargs });
    // A real subscription would outlast the test.
    using subscribe = jest.spyOn(channel('child_process'), 'subscribe');
    subscribe.mockImplementation((listener) => listener({ process: child }, 'child_process'));
    const write = jest.fn<(line: string) => void>();
    showPrograms(write);
    child.emit('spawn');
    return write.mock.calls[0]![0];
  };
  expect(commandLineOf(['k6', '--out=http://me:s3 cret@host:9090/write'])).not.toMatch(/s3|cret/);
  expect(commandLineOf(['k6', '--out=http://me:s3@cret@host:9090/write'])).not.toMatch(/s3|cret/);
  expect(commandLineOf(['k6', '--out=http://me:s3/cret@host:9090/write'])).not.toMatch(/s3|cret/);
});
