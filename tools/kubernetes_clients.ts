/** Helm and kubectl. `gameday doctor` does not look for them, since only a manifest with a chart needs them. */
import type { CondaDistribution } from './distribution.ts';

const HELM = '4.2.0';
const KUBECTL = '1.34.3';

export const helm: CondaDistribution = {
  name: 'helm',
  version: HELM,
  accepts: '>=3.8.0 <5',
  tools: { helm: { versionArguments: ['version', '--short'], versionPattern: /^v(\d+\.\d+\.\d+)/ } },
  release: {
    site: { url: 'https://get.helm.sh', mirrorVariable: 'GAMEDAY_HELM_MIRROR' },
    path: '',
    archives: {
      'linux-x64': `helm-v${HELM}-linux-amd64.tar.gz`,
      'linux-arm64': `helm-v${HELM}-linux-arm64.tar.gz`,
      'darwin-x64': `helm-v${HELM}-darwin-amd64.tar.gz`,
      'darwin-arm64': `helm-v${HELM}-darwin-arm64.tar.gz`,
    },
  },
  conda: `kubernetes-helm==${HELM}`,
  instructions: 'https://helm.sh/docs/intro/install/',
};

export const kubectl: CondaDistribution = {
  name: 'kubectl',
  version: KUBECTL,
  accepts: '>=1.30.0',
  tools: {
    kubectl: {
      // Without a context, the kubectl of Google's SDK would ask the current one's cluster for its version.
      versionArguments: ['version', '--context=no context', '--client'],
      // This leaves out the suffix that clouds give their builds, such as `-eks-1552ad0`, which semver would take for a prerelease.
      versionPattern: /^Client Version: v(\d+\.\d+\.\d+)/,
    },
  },
  release: {
    site: { url: 'https://dl.k8s.io', mirrorVariable: 'GAMEDAY_KUBECTL_MIRROR' },
    path: `release/v${KUBECTL}/bin`,
    archives: {
      'linux-x64': 'linux/amd64/kubectl',
      'linux-arm64': 'linux/arm64/kubectl',
      'darwin-x64': 'darwin/amd64/kubectl',
      'darwin-arm64': 'darwin/arm64/kubectl',
    },
  },
  conda: `kubernetes-client==${KUBECTL}`,
  instructions: 'https://kubernetes.io/docs/tasks/tools/',
};
