import { expect, test } from '@jest/globals';
import { withProgramNames } from './context.ts';

const text =
  'no answer: npx bombarder cluster start; `gameday check` and `gameday bombarder verify` (see .gameday and gameday.yml)';

test.each([
  ['in a clone', '/src/gameday', '/src/gameday/docs', false, 'npx gameday', 'npx bombarder'],
  ['installed in a project', '/app/node_modules/gameday/dist', '/app', true, 'npx gameday', 'npx gameday bombarder'],
  ['installed globally', '/usr/lib/node_modules/gameday/dist', '/app', false, 'gameday', 'gameday bombarder'],
  ['linked from a clone', '/src/gameday', '/app', false, 'gameday', 'gameday bombarder'],
])('commands in messages can be typed %s', (_, root, workingDirectory, isCalledByNpm, gameday, bombarder) => {
  expect(withProgramNames({ root, workingDirectory, isCalledByNpm }, text)).toBe(
    `no answer: ${bombarder} cluster start; \`${gameday} check\` and \`${gameday} bombarder verify\` (see .gameday and gameday.yml)`,
  );
});

test.each(['the Secret gameday needs a key', 'kubectl --namespace gameday get pods', 'npx gameday check'])(
  '"%s" stays as it is',
  (message) => {
    const place = { root: '/src/gameday', workingDirectory: '/src/gameday', isCalledByNpm: false };
    expect(withProgramNames(place, message)).toBe(message);
  },
);

test('a command may follow a variable', () => {
  const place = { root: '/src/gameday', workingDirectory: '/src/gameday', isCalledByNpm: false };
  expect(withProgramNames(place, 'LOG_LEVEL=debug bombarder watch')).toBe('LOG_LEVEL=debug npx bombarder watch');
});
