/**
 * The programs of the cluster that the tests start. `gameday doctor` looks for none of them. Modules that only the
 * tests build are in `testing/`, which the package leaves out.
 */
import type { GoDistribution } from './distribution.ts';

const KUBERNETES_VERSION = '1.35.4';

/** Kubernetes publishes no archives on GitHub. The version is injected: a build from the module would call itself v0.0.0. */
const KUBERNETES_BUILD: GoDistribution['build'] = {
  module: 'kubernetes',
  tags: [],
  ldflags: `-s -w ${[`gitVersion=v${KUBERNETES_VERSION}`, 'gitMajor=1', `gitMinor=${KUBERNETES_VERSION.split('.')[1]}`]
    .map((setting) => `-X k8s.io/component-base/version.${setting}`)
    .join(' ')}`,
};

const KUBERNETES_SERVERS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy', 'kubelet'];

const CHAOS_MESH_VERSION = '0.9.1-0.20260902003049-47411975a8cb';

export const kubernetesCatalogue: readonly GoDistribution[] = [
  {
    name: 'kubernetes',
    version: KUBERNETES_VERSION,
    accepts: '>=1.34.0',
    tools: Object.fromEntries(
      KUBERNETES_SERVERS.map((name) => [
        name,
        {
          versionArguments: ['--version'],
          versionPattern: /^Kubernetes v(\d+\.\d+\.\d+)/,
          goPackage: `k8s.io/kubernetes/cmd/${name}`,
        },
      ]),
    ),
    build: KUBERNETES_BUILD,
  },
  {
    name: 'coredns',
    version: '1.14.7',
    accepts: '>=1.11.0 <2',
    tools: { coredns: { versionArguments: ['-version'], versionPattern: /^CoreDNS-(\S+)/, goPackage: '.' } },
    // Its releases have a file of checksums for each archive, and no list.
    build: { module: 'testing/coredns', tags: [], ldflags: '-s -w' },
  },
  {
    name: 'chaos_mesh',
    version: CHAOS_MESH_VERSION,
    // Only this version is accepted, because the custom resource definitions come from the pinned module.
    accepts: CHAOS_MESH_VERSION,
    tools: Object.fromEntries(
      ['chaos-controller-manager', 'chaos-daemon'].map((name) => [
        name,
        {
          versionArguments: ['-version'],
          versionPattern: /GitVersion:"v([^"]+)"/,
          goPackage: `github.com/chaos-mesh/chaos-mesh/cmd/${name}`,
        },
      ]),
    ),
    // Chaos Mesh is released only as images, so it is always built.
    build: {
      module: 'testing/chaos_mesh',
      tags: [],
      ldflags: `-s -w -X github.com/chaos-mesh/chaos-mesh/pkg/version.gitVersion=v${CHAOS_MESH_VERSION}`,
      cgo: true,
    },
  },
];
