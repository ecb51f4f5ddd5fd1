import { expect, test } from '@jest/globals';
import { secretFilesOfSettings } from './secret_files.ts';

test.each([
  'basic_auth: {password_file: a.txt}',
  `TOKEN_FILE=\${FOLDER}/a.txt`,
  JSON.stringify({ files: { 'node.yml': 'log_file: b.txt\npassword_file: "/etc/a.txt"' } }),
])('finds the file of a secret in %s', (text) => {
  expect(secretFilesOfSettings(text)).toEqual([expect.stringMatching(/(^|\/)a\.txt$/)]);
});
