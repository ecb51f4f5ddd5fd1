import { expect, test } from '@jest/globals';
import { parseAllDocuments } from 'yaml';
import type { KubernetesObject } from '../../../model/kubernetes.ts';
import { resourceOf, titleOf } from './kinds.ts';
import { type CopySettings, copyOf } from './objects.ts';

const RUN = { 'gameday/run': 'm' };
const POD = '{ containers: [{ name: main }] }';

function copy(yaml: string, more: Partial<CopySettings> = {}) {
  const objects = parseAllDocuments(yaml).map((document) => ({ apiVersion: 'v1', ...document.toJS() }));
  const before = structuredClone(objects);
  const made = copyOf(objects, { namespace: 'copy', homeNamespace: 'shop', mark: 'm', operated: [], ...more });
  expect(objects).toEqual(before);
  const all = made.stages.flat() as (KubernetesObject & Record<string, object>)[];
  return { ...made, all, titles: made.stages.map((stage) => stage.map(titleOf)) };
}

const job = (name: string, annotations: string) =>
  `{ apiVersion: batch/v1, kind: Job, metadata: { name: ${name}, annotations: { ${annotations} } }, spec: { template: { spec: ${POD} } } }`;

test('keeps only known kinds and those of named operators, and says what it leaves out', () => {
  const { titles, changes } = copy(
    `
{ apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: { name: db } }
--- { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: a } }
--- { apiVersion: serving.knative.dev/v1, kind: Service, metadata: { name: b } }
--- { kind: Service, metadata: { name: c }, spec: { type: ExternalName, externalName: db.example.com } }
--- { kind: ConfigMap, metadata: { name: d, labels: { grafana_dashboard: "1" } } }
--- { kind: ConfigMap, metadata: { name: e } }`,
    { operated: ['Cluster.postgresql.cnpg.io'] },
  );
  expect(titles).toEqual([['ConfigMap e', 'Cluster db']]);
  expect(changes).toEqual(['left out Ingress a, Service b, Service c, ConfigMap d']);
});

test('a Service takes no address or name, and no monitor finds it', () => {
  const { all, changes } = copy(`
kind: Service
metadata:
  name: api
  namespace: shop
  finalizers: [example.com/keep]
  labels: { app.kubernetes.io/instance: shop }
  annotations: { external-dns.alpha.kubernetes.io/hostname: shop.example.com, meta.helm.sh/release-name: shop }
spec: { type: LoadBalancer, clusterIP: 10.0.0.9, externalIPs: [192.0.2.1], selector: { app: api }, ports: [{ port: 80, nodePort: 30080 }] }
--- { kind: Service, metadata: { name: db }, spec: { clusterIP: None } }`);
  expect(all[0]!.metadata).toEqual({ name: 'api', namespace: 'copy', labels: RUN, annotations: {} });
  expect(all.map(({ spec }) => spec)).toEqual([
    { selector: { app: 'api' }, ports: [{ port: 80 }] },
    { clusterIP: 'None' },
  ]);
  expect(changes).toEqual([
    'Service api runs without the type LoadBalancer, clusterIP, externalIPs, nodePort, the annotations external-dns.alpha.kubernetes.io/*',
  ]);
});

test('a pod has nothing of its machine, no existing storage and no injected sidecar', () => {
  const { all } = copy(`
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  selector: { matchLabels: { example.com/part: db } }
  volumeClaimTemplates: [{ metadata: { name: data }, spec: { storageClassName: "", volumeName: real, dataSource: { name: x } } }]
  template:
    metadata:
      labels: { app: db, example.com/part: db, sidecar.istio.io/inject: "true" }
      annotations: { vault.hashicorp.com/agent-inject: "true", prometheus.io/scrape: "true", checksum/config: "1" }
    spec:
      hostNetwork: true
      priorityClassName: high
      affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: k, namespaces: [shop] }] } }
      initContainers: [{ name: sysctl, securityContext: { privileged: true } }]
      containers:
        - name: main
          ports: [{ containerPort: 80, hostPort: 80 }]
          securityContext: { privileged: true, capabilities: { add: [CHOWN, SYS_TIME] } }
          volumeMounts: [{ name: time }, { name: shared }]
      volumes: [{ name: time, hostPath: { path: /etc/localtime } }, { name: shared, nfs: { server: files } }]`);
  expect(all[0]!.spec).toEqual({
    selector: { matchLabels: { 'example.com/part': 'db' } },
    volumeClaimTemplates: [{ metadata: { name: 'data', labels: RUN }, spec: {} }],
    template: {
      metadata: { labels: { app: 'db', 'example.com/part': 'db', ...RUN }, annotations: { 'checksum/config': '1' } },
      spec: {
        affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'k' }] } },
        initContainers: [],
        containers: [
          {
            name: 'main',
            ports: [{ containerPort: 80 }],
            securityContext: { capabilities: { add: ['CHOWN'] } },
            volumeMounts: [{ name: 'shared' }],
          },
        ],
        volumes: [
          { name: 'time', emptyDir: {} },
          { name: 'shared', emptyDir: {} },
        ],
      },
    },
  });
});

test('no right of the copy undoes the seal, and nobody outside gets one', () => {
  const rbac = 'apiVersion: rbac.authorization.k8s.io/v1';
  const { all, changes } = copy(`
{ ${rbac}, kind: Role, metadata: { name: a }, rules: [{ apiGroups: ["*"], resources: [networkpolicies, leases, pods/exec], verbs: ["*"] }] }
--- { ${rbac}, kind: RoleBinding, metadata: { name: b }, roleRef: { kind: ClusterRole, name: admin } }
--- { ${rbac}, kind: RoleBinding, metadata: { name: c }, roleRef: { kind: Role, name: a },
  subjects: [{ kind: Group, name: all }, { kind: ServiceAccount, name: prometheus, namespace: monitoring }] }`);
  expect(all[0]!.rules).toEqual([
    { apiGroups: ['*'], resources: ['networkpolicies'], verbs: ['get', 'list', 'watch'] },
    { apiGroups: ['*'], resources: ['leases'], verbs: ['*'] },
  ]);
  expect(all[1]!.subjects).toEqual([{ kind: 'ServiceAccount', name: 'prometheus', namespace: 'copy' }]);
  expect(changes[0]).toBe('left out RoleBinding b');
});

test('runs the hooks of an installation in their order', () => {
  const { titles, changes } = copy(
    [
      job('seed', 'helm.sh/hook: "post-upgrade, post-install"'),
      job('b', 'helm.sh/hook: pre-install'),
      job('a', 'helm.sh/hook: pre-install'),
      job('z', 'helm.sh/hook: pre-install, helm.sh/hook-weight: "-5"'),
      job('late', 'argocd.argoproj.io/sync-wave: "1"'),
      job('argo', 'argocd.argoproj.io/hook: PreSync').replace('name: argo', 'name: argo-m'),
      job('plain', ''),
      job('test', 'helm.sh/hook: test'),
      job('upgrade', 'helm.sh/hook: pre-upgrade'),
      '{ kind: Secret, metadata: { name: s, annotations: { helm.sh/hook: pre-install } } }',
    ].join('\n--- '),
  );
  expect(titles.map(String)).toEqual([
    'Job z',
    'Secret s,Job argo-m',
    'Job a',
    'Job b',
    'Job plain',
    'Job late',
    'Job seed',
  ]);
  expect(changes).toEqual(['left out Job test, Job upgrade']);
});

const NEEDY = `
kind: Pod
metadata: { name: api }
spec:
  serviceAccountName: api
  imagePullSecrets: [{ name: registry }]
  containers:
    - env: [{ valueFrom: { secretKeyRef: { name: db-app, key: password } } }]
      envFrom: [{ configMapRef: { name: extra, optional: true } }]
  volumes: [{ name: files, persistentVolumeClaim: { claimName: uploads } }]`;

test('says how to supply a Secret that the chart lacks, and stands in for a claim', () => {
  expect(() => copy(NEEDY)).toThrow(
    /Pod api needs the Secret db-app.*\n {2}secrets: { 'db-app': { 'password': 'TEST_VALUE' } },$/,
  );
  const { titles, changes } = copy(NEEDY, { secrets: { 'db-app': { password: 'test' } } });
  expect(titles).toEqual([['Secret db-app', 'ServiceAccount api', 'PersistentVolumeClaim uploads', 'Pod api']]);
  expect(changes).toContainEqual(expect.stringContaining('without the Secret registry'));
  expect(changes).toContain('an empty PersistentVolumeClaim uploads stands in for yours');
});

test('leaves a Secret to the operator that makes it, and to a namespace that the user has prepared', () => {
  const operated = ['Cluster.example.com'];
  const withOperator = copy(`${NEEDY}\n--- { apiVersion: example.com/v1, kind: Cluster, metadata: { name: db } }`, {
    operated,
  });
  expect(withOperator.titles.flat()).not.toContain('Secret db-app');
  expect(copy(NEEDY, { isPrepared: true }).titles).toEqual([['PersistentVolumeClaim uploads', 'Pod api']]);
});

test('refuses objects of two namespaces that would become one', () => {
  const yaml =
    '{ kind: Secret, metadata: { name: a } }\n--- { kind: Secret, metadata: { name: a, namespace: staging } }';
  expect(() => copy(yaml)).toThrow('the Secret a is in the namespaces shop and staging');
});

test.each([
  ['v1', 'Service', 'services'],
  ['networking.k8s.io/v1', 'NetworkPolicy', 'networkpolicies.networking.k8s.io'],
  ['example.com/v1', 'Elasticsearch', 'elasticsearches.example.com'],
])('names the resource of %s %s', (apiVersion, kind, resource) => {
  expect(resourceOf({ apiVersion, kind, metadata: { name: 'a' } })).toBe(resource);
});
