import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { type Place, PORT } from './home.ts';

export const kubernetes: Place = {
  backend: 'kubernetes',
  flags: ['--context', process.env.GAMEDAY_TEST_CONTEXT!],
  moreSeconds: 10,
  prepare({ home, defect, environment }) {
    const folder = join(home, 'deploy/kubernetes/systems/store');
    const variables = { ...environment, PEERS: `store:${PORT}`, DATABASE: defect.hasDatabase ? `db:${PORT}` : '' };
    const objects = [...podsOf('store', defect.nodes, variables), ...(defect.hasDatabase ? podsOf('db', 1, {}) : [])];
    const kustomization = { resources: ['pods.yaml'], configMapGenerator: [{ name: 'server', files: ['server.mjs'] }] };
    cpSync(join(home, 'server.mjs'), join(folder, 'server.mjs'));
    writeFileSync(join(folder, 'pods.yaml'), objects.map((object) => JSON.stringify(object)).join('\n---\n'));
    writeFileSync(join(folder, 'kustomization.yaml'), stringify(kustomization));
    const group = (nodes: number) => `nodes: ${nodes}, ports: [{ name: 'http', first: ${PORT} }]`;
    if (!defect.hasDatabase) return group(defect.nodes);
    return `groups: { db: { takesLoad: false, ${group(1)} }, store: { ${group(defect.nodes)} } }`;
  },
};

function podsOf(name: string, replicas: number, variables: object): object[] {
  const labels = { app: name };
  const environment = { ADDRESS: `0.0.0.0:${PORT}`, DATA: '/data/store', ...variables };
  const container = {
    name: 'main',
    image: process.env.GAMEDAY_IMAGE,
    command: ['node', '/server/server.mjs'],
    env: Object.entries(environment).map(([variable, value]) => ({ name: variable, value })),
    // Without a request, the runner takes all processor time from the pod on a busy machine.
    resources: { requests: { cpu: '100m' } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    volumeMounts: ['data', 'server'].map((volume) => ({ name: volume, mountPath: `/${volume}` })),
  };
  const pod = {
    securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [container],
    volumes: [{ name: 'server', configMap: { name: 'server' } }],
  };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const set = {
    serviceName: name,
    replicas,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: pod },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
  };
  const service = { clusterIP: 'None', publishNotReadyAddresses: true, selector: labels, ports: [{ port: PORT }] };
  return [
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name }, spec: set },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: service },
  ];
}
