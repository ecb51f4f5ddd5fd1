import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { explainStartFailure, type Symptoms } from './start_failure.ts';
import { folderForEachTest, writeExecutable } from './testing/folders.ts';

const root = folderForEachTest();
const MUSL = 'lib/ld-musl-x86_64.so.1';
const lacks = (name: string) => ({
  stderr: `node: error while loading shared libraries: ${name}: cannot open shared object file: No such file or directory`,
});
const older = (...versions: string[]) => ({
  stderr: versions.map((name) => `node: /lib/libc.so.6: version \`${name}' not found (required by node)`).join('\n'),
});

test.each<[string, string, Symptoms, RegExp]>([
  [
    'Debian',
    'usr/bin/apt-get',
    lacks('libatomic.so.1'),
    /library libatomic.so.1.*apt-get update && (sudo )?apt-get install libatomic1"$/,
  ],
  ['Fedora', 'usr/bin/dnf', lacks('libstdc++.so.6'), /dnf install libstdc\+\+"$/],
  ['an unknown library', 'usr/bin/apt-get', lacks('libaio.so.1'), /install the package that has libaio.so.1$/],
  ['an old glibc', 'other', older('GLIBC_2.28', 'GLIBC_2.9', 'GLIBCXX_3.4.21'), /needs glibc 2.28,.*newer release/],
  ['an old libstdc++', 'other', older('GLIBCXX_3.4.30'), /libstdc\+\+ with GLIBCXX_3.4.30/],
  ['Alpine', MUSL, { code: 'ENOENT' }, /has musl: use a system with glibc/],
  ['a native module on Alpine', MUSL, { code: 'ADDON_NOT_FOUND' }, /has musl/],
  ['Alpine with gcompat', MUSL, { stderr: 'Error relocating node: fcntl64: symbol not found' }, /has musl/],
  ['a missing loader', 'other', { code: 'ENOENT' }, /needs the loader \/lib64\/ld-linux-x86-64.so.2,/],
  ['noexec', 'other', { message: 'a.node: failed to map segment from shared object' }, /noexec: set XDG_CACHE_HOME/],
  ['an old CPU', 'other', { signal: 'SIGILL' }, /this CPU does not support/],
])('%s gets its cause and its remedy', (_, fileOfSystem, symptoms, text) => {
  writeExecutable(root, fileOfSystem, '');
  const program = writeExecutable(root, 'gameday/tools/node', '\x7fELF\0/lib64/ld-linux-x86-64.so.2\0');
  const failure = explainStartFailure(program, symptoms, root);
  expect(`${failure?.message}: ${failure?.remedy}`).toMatch(text);
});

test('the machine is not blamed for a program that is missing, or that fails by itself', () => {
  writeExecutable(root, MUSL, '');
  expect(explainStartFailure(join(root, 'none'), { code: 'ENOENT' }, root)).toBeUndefined();
  expect(explainStartFailure(process.execPath, { code: 1, stderr: 'unknown flag' }, root)).toBeUndefined();
});
