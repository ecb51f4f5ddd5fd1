import { expect, test } from '@jest/globals';
import { describeChange, type RunningVersion } from './running_version.ts';

const program = (version: string) => ({ name: 'store', version, source: 'go', folder: `/cache/${version}` }) as const;
const command = { command: 'store', arguments: [], environment: {}, files: { 'a.conf': 'a', 'b.conf': 'b' } };
const running = (version: string, change: Partial<RunningVersion> = {}): RunningVersion => ({
  parameters: { version },
  commands: [command],
  programs: [program(version)],
  namedFolders: [program(version).folder],
  ...change,
});

test('names the program, the files and the reported version that differ', () => {
  const after = running('2.0', {
    release: '2.0.1',
    commands: [{ ...command, files: { ...command.files, 'b.conf': '' } }],
  });
  expect(describeChange(running('1.9', { release: '1.9.4' }), after)).toBe(
    'runs store 2.0 instead of store 1.9, has different files (b.conf) and reports 2.0.1 instead of 1.9.4',
  );
});

const OTHER_FLAGS = { commands: [{ ...command, arguments: ['--new'] }] };

test.each<[string, RunningVersion, RunningVersion]>([
  ['it runs the same programs', running('1.9'), running('1.9', { parameters: { version: '1.9', unused: 'x' } })],
  [
    'it uses none of the programs that have changed',
    running('1.9', { programs: [] }),
    running('2.0', { programs: [] }),
  ],
  ['it still runs store 1.9', running('1.9'), running('2.0', { ...OTHER_FLAGS, programs: [program('1.9')] })],
  ['it still reports the version 1.9.4', running('1.9', { release: '1.9.4' }), running('2.0', { release: '1.9.4' })],
])('objects that %s', (objection, before, after) => {
  expect(() => describeChange(before, after)).toThrow(objection);
});

test('two names of one version are no upgrade', () => {
  const again = { ...program('1.9'), folder: '/cache/1' };
  expect(() => describeChange(running('1.9'), running('1', { programs: [again] }))).toThrow(
    'it uses none of the programs',
  );
});
