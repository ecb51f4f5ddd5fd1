/** Helm, which renders a team's chart. */
import type { CondaDistribution } from './catalogue.ts';

const VERSION = '4.2.0';

export const helm: CondaDistribution = {
  name: 'helm',
  version: VERSION,
  accepts: '>=3.8.0 <5',
  tools: { helm: { versionArguments: ['version', '--short'], versionPattern: /^v(\d+\.\d+\.\d+)/ } },
  release: {
    site: { url: 'https://get.helm.sh', mirrorVariable: 'GAMEDAY_HELM_MIRROR' },
    path: '',
    archives: {
      'linux-x64': `helm-v${VERSION}-linux-amd64.tar.gz`,
      'linux-arm64': `helm-v${VERSION}-linux-arm64.tar.gz`,
      'darwin-x64': `helm-v${VERSION}-darwin-amd64.tar.gz`,
      'darwin-arm64': `helm-v${VERSION}-darwin-arm64.tar.gz`,
    },
  },
  conda: `kubernetes-helm==${VERSION}`,
  instructions: 'https://helm.sh/docs/intro/install/',
};
