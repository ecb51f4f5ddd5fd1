import { delimiter, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { obtain } from '../../tools/obtain.ts';
import { replacingFlag, writeNewerK6 } from '../../tools/testing/k6_stand_in.ts';
import { Playground } from '../testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

test.each([
  ['a sound k6 on the PATH', '', false, 'ok', /^2\.2\.0 \(path\) .*: passes the self-test; the tested version is/],
  [
    'a broken k6 on the PATH',
    replacingFlag('--paused'),
    false,
    'note',
    /fails the self-test: .*`--paused`; next: download/,
  ],
  [
    'a broken k6 in GAMEDAY_K6',
    replacingFlag('--paused'),
    true,
    'missing',
    /fails the self-test: .*; next: unset GAMEDAY_K6/,
  ],
])(
  'doctor shows the self-test of %s',
  async (_, defect, isNamed, state, detail) => {
    const folder = join(playground.directory, 'bin');
    const k6 = writeNewerK6(folder, (await obtain(['k6'])).get('k6')!.path, defect);
    Object.assign(playground.environment, {
      PATH: folder + delimiter + process.env.PATH,
      GAMEDAY_K6: isNamed ? k6 : '',
      XDG_CACHE_HOME: join(playground.directory, 'cache'),
    });
    const { findings } = JSON.parse((await playground.run('doctor', '--json')).stdout);
    expect(findings[0]).toEqual({ subject: 'k6', state, detail: expect.stringMatching(detail) });
  },
  120_000,
);
