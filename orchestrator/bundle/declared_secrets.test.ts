import { expect, test } from '@jest/globals';
import { secretFilesOfSettings } from './declared_secrets.ts';

test.each([
  'basic_auth: {password_file: a.txt}',
  `TOKEN_FILE=\${FOLDER}/a.txt`,
  JSON.stringify({ files: { 'node.yml': 'log_file: b.txt\npassword_file: "/etc/a.txt"' } }),
])('finds the file of a secret in %s', (text) => {
  expect(secretFilesOfSettings(text)).toEqual(['a.txt']);
});
