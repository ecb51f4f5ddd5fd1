/** The load of a scenario as a TestRun of k6-operator. */

import type { LoadedScenario } from '../../../inputs/scenario/load.ts';
import { urlOfPlace } from '../../../model/groups.ts';
import { loadEnvironment } from '../../../programs/k6/environment.ts';
import { type Endpoint, urlBelow } from '../../../programs/prometheus/endpoint.ts';
import { podsOf, sizeOf } from '../layout.ts';
import { ROLE_LABEL } from '../types.ts';

export interface TestRunOptions {
  readonly name: string;
  readonly namespace: string;
  readonly image: string;
  /** The number of k6 pods. They share the rate. */
  readonly pods: number;
  readonly seed: number;
  /** The address at which pods reach Prometheus. */
  readonly prometheus: Endpoint;
}

const RESTRICTED = {
  automountServiceAccountToken: 'false',
  securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: 'RuntimeDefault' } },
  containerSecurityContext: {
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { drop: ['ALL'] },
  },
};

export function testRun(
  { scenario, manifest }: LoadedScenario,
  { name, namespace, image, pods, seed, prometheus }: TestRunOptions,
): object {
  const size = sizeOf(scenario);
  const nodes = podsOf(manifest, size, `${namespace}.svc.cluster.local`).slice(0, size.count);
  const targets = nodes.map((place) => urlOfPlace(manifest, place));
  // No history is recorded, because the pods have no common clock.
  const unrecorded = { ...scenario, load: { ...scenario.load, history: false } };
  const { GAMEDAY_LOAD, ...settings } = loadEnvironment({
    runId: name,
    segment: 0,
    seed,
    targets,
    scenario: unrecorded,
    prometheusUrl: prometheus.shown,
  });
  settings.K6_PROMETHEUS_RW_SERVER_URL = urlBelow(prometheus, '/api/v1/write');
  const volumeMounts = [{ name: 'load', mountPath: '/load' }];
  const command = [
    'node',
    'orchestrator/backends/kubernetes/pods/load_main.ts',
    scenario.system,
    scenario.load.script,
    '/load',
  ];
  return {
    apiVersion: 'k6.io/v1alpha1',
    kind: 'TestRun',
    metadata: { name, namespace, labels: { [ROLE_LABEL]: 'load' } },
    spec: {
      parallelism: pods,
      script: { localFile: '/load/main.js' },
      // Each pod would judge only its own share of the load. The rules in Prometheus see all of it.
      // The operator's own `--tag` replaces the tags of the script.
      arguments: `--no-thresholds --out experimental-prometheus-rw --tag run_id=${name} --tag segment=0`,
      initializer: { disabled: true },
      starter: RESTRICTED,
      runner: {
        image,
        ...RESTRICTED,
        metadata: { labels: { [ROLE_LABEL]: 'load' } },
        env: variables({ ...manifest.environment, ...settings, K6_DNS: 'ttl=1s' }),
        initContainers: [
          { name: 'prepare', image, command, env: variables({ GAMEDAY_LOAD: GAMEDAY_LOAD! }), volumeMounts },
        ],
        volumeMounts,
        volumes: [{ name: 'load', emptyDir: {} }],
      },
    },
  };
}

function variables(all: Readonly<Record<string, string>>): object[] {
  return Object.entries(all).map(([name, value]) => ({ name, value }));
}
