/** The recorded runs: how each is made, and the verdict that it is meant to have. `REWRITE=1` never changes this file. */
import type { Verdict } from '../../../orchestrator/model/verdict.ts';
import { compose } from '../../backends/testing/compose.ts';
import { DEFECTS } from '../../backends/testing/defects.ts';
import type { Place } from '../../backends/testing/home.ts';
import { processes } from '../../backends/testing/processes.ts';
import {
  besideShop,
  command,
  existingPrometheus,
  gate,
  repository,
  type Setup,
  scenario,
  shop,
  store,
} from './setups.ts';

export interface Intent {
  readonly result: Verdict['result'];
  /** One for each reason that has this result, in their order. */
  readonly reasons: readonly RegExp[];
  /** A further reason, which is only inconclusive if the machine was busy during the recording. */
  readonly excusable?: RegExp;
}

export interface Entry {
  readonly name: string;
  readonly setup: Setup;
  /** One for each run or gate that the command makes. */
  readonly intents: readonly Intent[];
}

const PASS: Intent = { result: 'pass', reasons: [] };
const fail = (...reasons: RegExp[]): Intent => ({ result: 'fail', reasons });
const inconclusive = (...reasons: RegExp[]): Intent => ({ result: 'inconclusive', reasons });
const entry = (name: string, setup: Setup, ...intents: Intent[]): Entry => ({ name, setup, intents });

/** A defect has to fail for the same reasons as in the live tests. */
function planted(name: string, place: Place): Entry {
  const { exit = [], reason } = DEFECTS.find((each) => each.name === name)!;
  return entry(name, store(name, 'planted', place), fail(...[exit, reason].flat()));
}

const DEAD_RULES = [
  { alert: 'ShopNodeDown', expr: 'up{job="shop"} == 0' },
  { alert: 'MisspeltMetric', expr: 'shop_error_total > 0' },
  { alert: 'WrongJob', expr: 'shop_errors_total{job="shops"} > 0' },
];
const SLOW_RULES = [{ alert: 'ShopErrors', expr: 'rate(shop_errors_total[5m]) > 0', for: '10m' }];
const rulesFile = (rules: readonly object[]) => ({
  'rules.yml': JSON.stringify({ groups: [{ name: 'shop', rules }] }),
});

const CUT = { name: 'cut', at: '2s', partition: 'node:0', heal_after: '3s' };

const FOLLOWER_CUT = {
  id: 'cut',
  title: 'A follower is cut off',
  system: 'followers',
  load: { workload: 'register', rate: '15/s', duration: '16s', keys: 2, send_to: 'any' },
  settle: '6s',
  faults: [{ name: 'cut', at: '3s', partition: 'node:1', heal_after: '10s' }],
};
const GUESSING_FOLLOWERS = ['--system', 'orchestrator/testing/followers/system.ts', '--set', 'alone=guess'];

const LEAK = {
  id: 'leak',
  title: 'Each change leaves a file open',
  system: 'lines',
  parameters: { defect: 'descriptor-leak' },
  load: { workload: 'log', send_to: 'leader', rate: '20/s', duration: '40s' },
  // Some machines allow a process a billion descriptors.
  objectives: { time_to_limit: '100000h' },
};

const SIMULATED = {
  id: 'simulated',
  title: 'A process is killed in virtual time',
  system: 'avalanche',
  nodes: 8,
  host_nodes: 2,
  load: { script: 'avalanche/double_spends.ts', rate: '2/s', duration: '30s', deadline: '10s' },
  objectives: { recovery: '30s' },
  faults: [{ name: 'dies', at: '2s', kill: 'any', heal_after: '8s' }],
  criteria: [
    { alert: 'TargetMissing', expect: 'firing', during: 'dies' },
    { alert: 'AvalanchePeersAway', expect: 'silent', outside: 'faults' },
    { alert: 'AvalancheLagging', expect: 'silent', outside: 'faults' },
  ],
};

export const RUNS: readonly Entry[] = [
  entry('sound-script', store('half-fail', 'sound', processes), PASS),
  entry('sound-workload', store('lost-writes', 'sound', compose), PASS),
  planted('half-fail', processes),
  planted('crash', processes),
  planted('dead-worker', processes),
  planted('lost-writes', processes),
  planted('stale-alone', compose),
  planted('no-reconnect', compose),
  entry('compose-errors', repository(40), {
    ...fail(/^HighErrorRate: if this lasted, it would fire after/),
    excusable: /^the availability was (59|60)[.\d]*%/,
  }),
  entry(
    'wrong-address',
    besideShop({}, (url) => shop({ script: 'plain.js', variables: { BASE_URL: url } })),
    inconclusive(/^the run blocked k6 from reaching/, /^no request reached a node/),
  ),
  entry(
    'all-refused',
    shop({ script: 'plain.js', variables: { SHOP_MODE: 'refuses' } }),
    inconclusive(/none of the \d+ .* succeeded/),
  ),
  entry(
    'failed-checks',
    shop({ script: 'checks.js', variables: { SHOP_MODE: 'errs' } }),
    inconclusive(/the check "it is fine" failed/),
  ),
  entry(
    'fault-without-effect',
    shop({ script: 'plain.js', scenario: { nodes: 2, faults: [CUT] } }),
    inconclusive(/^fault "cut"/),
  ),
  entry('stale-read', shop({ script: 'steady.ts', variables: { SHOP_MODE: 'errs' } }), fail(/^StaleRead/)),
  entry(
    'dead-alerts',
    shop({ script: 'plain.js', files: rulesFile(DEAD_RULES) }),
    inconclusive(/^MisspeltMetric/, /^WrongJob/),
  ),
  entry(
    'slow-alert',
    shop({
      script: 'plain.js',
      variables: { SHOP_MODE: 'errs', SHOP_COUNTS_ERRORS: 'yes' },
      files: rulesFile(SLOW_RULES),
    }),
    inconclusive(/^ShopErrors: still pending at the end/),
  ),
  entry('not-linearizable', scenario(FOLLOWER_CUT, ...GUESSING_FOLLOWERS), fail(/^NotLinearizable/)),
  entry('leak', scenario(LEAK, '--system', 'services/lines/system.ts'), fail(/^ResourceRunningOut/)),
  entry(
    'targets',
    besideShop({ SHOP_MODE: 'refuses' }, (url) =>
      shop({ script: 'scenarios.js', scenario: { objectives: { availability: '99%' } } }, '--targets', url),
    ),
    fail(/^the availability was \d\d[.\d]*%, but the objective is 99%/),
  ),
  entry('existing-prometheus', besideShop({}, existingPrometheus), PASS),
  entry('simulator', scenario(SIMULATED, '--backend', 'simulator', '--seed', '1'), PASS),
  entry('kv', command('run', 'kv/leader-kill', '--rate', '20/s'), PASS),
];

const BACKED = ['--system', 'orchestrator/testing/backed/system.ts', '--set', 'defect=gives-up'];
const NOT_BACK: Intent = {
  ...fail(/^DatabaseAway: fired .* after the fault .* was over/, /did not come back .* 100 % of the requests failed/),
  excusable: /^RecoveryTooSlow/,
};

export const DEPENDENCIES = entry(
  'dependencies',
  command('run', '--dependencies', '--fault-for', '8s', ...BACKED),
  NOT_BACK,
  NOT_BACK,
  PASS,
);

export const GATES: readonly Entry[] = [
  entry('gate-same', gate(5.25), PASS),
  entry('gate-slower', gate(20, '--pairs', '2'), fail(/GET \/ is .* times slower/)),
];

export const CORPUS = [...RUNS, DEPENDENCIES, ...GATES];
