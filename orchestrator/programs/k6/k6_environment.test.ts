import { expect, test } from '@jest/globals';
import { ignoredOptions, k6Environment } from './k6_environment.ts';

const SHELL = {
  PATH: '/bin',
  K6_VUS: '1',
  K6_DURATION: '7s',
  K6_NO_THRESHOLDS: 'true',
  K6_EXECUTION_SEGMENT: '0:1/2',
  K6_RPS: '',
  K6_HOSTS: '{"db":"10.0.0.9"}',
  K6_INSECURE_SKIP_TLS_VERIFY: 'true',
  K6_TLSAUTH: '[]',
  K6_BROWSER_HEADLESS: 'false',
};

test('options of the shell that say what the load is do not reach k6; how it connects does', () => {
  expect(ignoredOptions(SHELL)).toEqual([
    'K6_DURATION',
    'K6_EXECUTION_SEGMENT',
    'K6_HOSTS',
    'K6_NO_THRESHOLDS',
    'K6_VUS',
  ]);
  const environment = k6Environment(SHELL, { GAMEDAY_LOAD: '{}', K6_VUS: '3' });
  expect(environment).toEqual({
    K6_DURATION: undefined,
    K6_EXECUTION_SEGMENT: undefined,
    K6_NO_THRESHOLDS: undefined,
    K6_HOSTS: undefined,
    NO_PROXY: '',
    GOGC: '400',
    GOMEMLIMIT: expect.stringMatching(/^\d{9,}$/),
    // The manifest's own.
    GAMEDAY_LOAD: '{}',
    K6_VUS: '3',
  });
});

test("k6 reaches the nodes as everything else does: without the shell's proxy, unless Node uses it, too", () => {
  const targets = ['http://10.0.0.1:80', 'http://10.0.0.1:81', 'http://[fd00::2]:80'];
  const load = { GAMEDAY_LOAD: JSON.stringify({ targets }) };
  expect(k6Environment({}, load).NO_PROXY).toBe('10.0.0.1,fd00::2');
  expect(k6Environment({ NODE_USE_ENV_PROXY: '1' }, load).NO_PROXY).toBeUndefined();
});

test("the shell's settings of the garbage collector stay", () => {
  const shell = { GOGC: '50', GOMEMLIMIT: '1GiB' };
  expect(k6Environment(shell, {})).toMatchObject(shell);
});
