/**
 * Lists the tools that Gameday runs but does not ship, with their sources and accepted versions. A new tool is one more row. Only
 * the pinned version, which the tests run, is ever downloaded.
 */
import type {
  BinaryDistribution,
  CondaDistribution,
  GoDistribution,
  NpmDistribution,
  OptionalDistribution,
  Release,
  ToolName,
} from './distribution.ts';
import { grafana } from './grafana.ts';
import { flawOfK6 } from './k6/results.ts';
import { helm, kubectl } from './kubernetes_clients.ts';
import rocksdb from './rocksdb/package.json' with { type: 'json' };

export type { CondaDistribution, GoDistribution, NpmDistribution, Release, Tool, ToolName } from './distribution.ts';

export type ReleasedDistribution = (GoDistribution | CondaDistribution | BinaryDistribution | OptionalDistribution) & {
  readonly release: Release;
};

export type Distribution =
  GoDistribution | CondaDistribution | BinaryDistribution | OptionalDistribution | NpmDistribution;

/** Prints the version of the package whose folder is the argument, if it can be loaded here. */
const LOAD = `
const folder = process.argv[1];
try {
  require(folder);
  console.log(require(folder + '/package.json').version);
} catch (error) {
  console.error((error.cause ?? error).message);
  process.exit(1);
}`;

/** The distributions of the tools that runs on a single machine need. */
export const catalogue: readonly Distribution[] = [
  {
    name: 'k6',
    version: '1.2.3',
    accepts: '>=1.2.0 <3',
    tools: { k6: { versionArguments: ['version'], versionPattern: /^k6(?:\.exe)? v(\S+)/, selfTest: flawOfK6 } },
    release: {
      path: 'grafana/k6/releases/download/v1.2.3',
      checksums: 'k6-v1.2.3-checksums.txt',
      archives: {
        'linux-x64': 'k6-v1.2.3-linux-amd64.tar.gz',
        'linux-arm64': 'k6-v1.2.3-linux-arm64.tar.gz',
        'darwin-x64': 'k6-v1.2.3-macos-amd64.zip',
        'darwin-arm64': 'k6-v1.2.3-macos-arm64.zip',
      },
    },
    // k6 is under the AGPL, so it is run and never built.
    conda: 'k6==1.2.3',
    instructions: 'https://grafana.com/docs/k6/latest/set-up/install-k6/',
  },
  {
    name: 'prometheus',
    version: '3.15.0',
    accepts: '>=3.15.0 <4',
    tools: {
      prometheus: {
        versionArguments: ['--version'],
        versionPattern: /^prometheus, version (\S+)/,
        goPackage: 'github.com/prometheus/prometheus/cmd/prometheus',
      },
      promtool: {
        versionArguments: ['--version'],
        versionPattern: /^promtool, version (\S+)/,
        goPackage: 'github.com/prometheus/prometheus/cmd/promtool',
      },
    },
    release: {
      path: 'prometheus/prometheus/releases/download/v3.15.0',
      checksums: 'sha256sums.txt',
      archives: {
        'linux-x64': 'prometheus-3.15.0.linux-amd64.tar.gz',
        'linux-arm64': 'prometheus-3.15.0.linux-arm64.tar.gz',
        'darwin-x64': 'prometheus-3.15.0.darwin-amd64.tar.gz',
        'darwin-arm64': 'prometheus-3.15.0.darwin-arm64.tar.gz',
      },
    },
    // Without service discovery of clouds (file_sd stays) it builds in a third of the time. The version is
    // injected: a build from the module would call itself "unknown" and fail the range above.
    build: {
      module: 'prometheus',
      tags: ['remove_all_sd', 'netgo'],
      ldflags: '-s -w -X github.com/prometheus/common/version.Version=3.15.0',
      // promtool links the Kubernetes client whatever the tags say.
      unoptimised: [
        'k8s.io/api/...',
        'k8s.io/client-go/applyconfigurations/...',
        'k8s.io/client-go/discovery/...',
        'k8s.io/client-go/gentype/...',
        'k8s.io/client-go/kubernetes/...',
        'k8s.io/client-go/testing/...',
        'github.com/google/gnostic-models/...',
      ],
    },
  },
  {
    name: 'toxiproxy',
    version: '2.11.0',
    accepts: '>=2.11.0 <3',
    tools: {
      'toxiproxy-server': {
        versionArguments: ['-version'],
        versionPattern: /^toxiproxy-server version (\S+)/,
        goPackage: 'github.com/Shopify/toxiproxy/v2/cmd/server',
      },
    },
    release: {
      path: 'Shopify/toxiproxy/releases/download/v2.11.0',
      checksums: 'checksums.txt',
      archives: {
        'linux-x64': 'toxiproxy-server-linux-amd64',
        'linux-arm64': 'toxiproxy-server-linux-arm64',
        'darwin-x64': 'toxiproxy-server-darwin-amd64',
        'darwin-arm64': 'toxiproxy-server-darwin-arm64',
      },
    },
    // The version is injected: a build from the module would call itself "git".
    build: { module: 'toxiproxy', tags: [], ldflags: '-s -w -X github.com/Shopify/toxiproxy/v2.Version=2.11.0' },
  },
  {
    name: 'etcd',
    version: '3.7.5',
    accepts: '>=3.6.0 <3.8',
    tools: {
      etcd: {
        versionArguments: ['--version'],
        versionPattern: /^etcd Version: (\S+)/,
        goPackage: 'go.etcd.io/etcd/server/v3',
      },
    },
    release: {
      path: 'etcd-io/etcd/releases/download/v3.7.5',
      checksums: 'SHA256SUMS',
      archives: {
        'linux-x64': 'etcd-v3.7.5-linux-amd64.tar.gz',
        'linux-arm64': 'etcd-v3.7.5-linux-arm64.tar.gz',
        'darwin-x64': 'etcd-v3.7.5-darwin-amd64.zip',
        'darwin-arm64': 'etcd-v3.7.5-darwin-arm64.zip',
      },
    },
    build: { module: 'etcd', tags: [], ldflags: '-s -w' },
  },
  {
    name: 'nats',
    version: '2.15.2',
    accepts: '>=2.12.0 <3',
    tools: {
      'nats-server': {
        versionArguments: ['--version'],
        versionPattern: /^nats-server: v(\S+)/,
        goPackage: 'github.com/nats-io/nats-server/v2',
      },
    },
    release: {
      path: 'nats-io/nats-server/releases/download/v2.15.2',
      checksums: 'SHA256SUMS',
      archives: {
        'linux-x64': 'nats-server-v2.15.2-linux-amd64.tar.gz',
        'linux-arm64': 'nats-server-v2.15.2-linux-arm64.tar.gz',
        'darwin-x64': 'nats-server-v2.15.2-darwin-amd64.tar.gz',
        'darwin-arm64': 'nats-server-v2.15.2-darwin-arm64.tar.gz',
      },
    },
    build: { module: 'nats', tags: [], ldflags: '-s -w' },
  },
  {
    name: 'alertmanager',
    version: '0.31.0',
    accepts: '>=0.31.0 <1',
    tools: {
      alertmanager: {
        versionArguments: ['--version'],
        versionPattern: /^alertmanager, version (\S+)/,
        goPackage: 'github.com/prometheus/alertmanager/cmd/alertmanager',
      },
      amtool: {
        versionArguments: ['--version'],
        versionPattern: /^amtool, version (\S+)/,
        goPackage: 'github.com/prometheus/alertmanager/cmd/amtool',
      },
    },
    release: {
      path: 'prometheus/alertmanager/releases/download/v0.31.0',
      checksums: 'sha256sums.txt',
      archives: {
        'linux-x64': 'alertmanager-0.31.0.linux-amd64.tar.gz',
        'linux-arm64': 'alertmanager-0.31.0.linux-arm64.tar.gz',
        'darwin-x64': 'alertmanager-0.31.0.darwin-amd64.tar.gz',
        'darwin-arm64': 'alertmanager-0.31.0.darwin-arm64.tar.gz',
      },
    },
    build: {
      module: 'alertmanager',
      tags: [],
      ldflags: '-s -w -X github.com/prometheus/common/version.Version=0.31.0',
    },
  },
  {
    name: 'collector',
    version: '0.139.0',
    accepts: '>=0.139.0 <1',
    tools: {
      'otelcol-contrib': {
        versionArguments: ['--version'],
        versionPattern: /^otelcol-contrib version (\S+)/,
        goPackage: './collector',
      },
    },
    release: {
      path: 'open-telemetry/opentelemetry-collector-releases/releases/download/v0.139.0',
      checksums: 'opentelemetry-collector-releases_otelcol-contrib_checksums.txt',
      archives: {
        'linux-x64': 'otelcol-contrib_0.139.0_linux_amd64.tar.gz',
        'linux-arm64': 'otelcol-contrib_0.139.0_linux_arm64.tar.gz',
        'darwin-x64': 'otelcol-contrib_0.139.0_darwin_amd64.tar.gz',
        'darwin-arm64': 'otelcol-contrib_0.139.0_darwin_arm64.tar.gz',
      },
    },
    // This is the version that Jaeger is built on, so that their shared packages are compiled once.
    build: { module: 'tracing', tags: [], ldflags: '-s -w -X main.version=0.139.0' },
  },
  {
    name: 'jaeger',
    version: '2.12.0',
    accepts: '>=2.12.0 <3',
    tools: {
      jaeger: {
        versionArguments: ['version'],
        versionPattern: /"gitVersion":"v([^"]+)"/,
        goPackage: 'github.com/jaegertracing/jaeger/cmd/jaeger',
      },
    },
    // Jaeger 2.12 is part of the release and of the module 1.75.
    release: {
      path: 'jaegertracing/jaeger/releases/download/v1.75.0',
      checksums: 'jaeger-2.12.0.sha256sum.txt',
      archives: {
        'linux-x64': 'jaeger-2.12.0-linux-amd64.tar.gz',
        'linux-arm64': 'jaeger-2.12.0-linux-arm64.tar.gz',
        'darwin-x64': 'jaeger-2.12.0-darwin-amd64.tar.gz',
        'darwin-arm64': 'jaeger-2.12.0-darwin-arm64.tar.gz',
      },
    },
    build: {
      module: 'tracing',
      tags: [],
      ldflags: '-s -w -X github.com/jaegertracing/jaeger/internal/version.latestVersion=v2.12.0',
    },
  },
  grafana,
  {
    name: 'micromamba',
    version: '2.9.0',
    accepts: '>=1.0.0',
    tools: { micromamba: { versionArguments: ['--version'], versionPattern: /^(\d+\.\d+\.\d+)/ } },
    // The tag ends in the number of conda-forge's build, from which the binaries are taken.
    release: {
      path: 'mamba-org/micromamba-releases/releases/download/2.9.0-0',
      archives: {
        'linux-x64': 'micromamba-linux-64',
        'linux-arm64': 'micromamba-linux-aarch64',
        'darwin-x64': 'micromamba-osx-64',
        'darwin-arm64': 'micromamba-osx-arm64',
      },
    },
    instructions: 'https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html',
  },
  {
    name: 'rocksdb',
    version: rocksdb.dependencies['rocksdb-native'],
    accepts: `^${rocksdb.dependencies['rocksdb-native']}`,
    tools: {
      rocksdb: {
        versionArguments: ['--eval', LOAD],
        versionPattern: /^(\S+)/,
        folder: 'node_modules/rocksdb-native',
      },
    },
  },
];

export const allDistributions: readonly Distribution[] = [...catalogue, helm, kubectl];

export function isGo(distribution: Distribution): distribution is GoDistribution {
  return 'build' in distribution;
}

export function isConda(distribution: Distribution): distribution is CondaDistribution {
  return 'conda' in distribution;
}

export function isOptional(distribution: Distribution): distribution is OptionalDistribution {
  return 'isOptional' in distribution;
}

/** Whether the distribution has a page on how to install it. Those that are neither built nor taken from npm have one. */
export function hasInstructions(
  distribution: Distribution,
): distribution is Extract<Distribution, { instructions: string }> {
  return 'instructions' in distribution;
}

export function isReleased(distribution: Distribution): distribution is ReleasedDistribution {
  return 'release' in distribution;
}

export function distributionOf(tool: ToolName): Distribution {
  const found = allDistributions.find((distribution) => distribution.tools[tool]);
  if (!found) throw new RangeError(`no tool ${tool} in the catalogue`);
  return found;
}

export function toolNames(distribution: Distribution): ToolName[] {
  return Object.keys(distribution.tools) as ToolName[];
}

/** Returns the tool's path in the folder of its distribution. */
export function placeOf(distribution: Distribution, tool: ToolName): string {
  const { folder, file } = distribution.tools[tool] ?? {};
  return folder ?? file ?? tool;
}

/** Returns the environment variable with which users name their own binary, such as `GAMEDAY_K6`. */
export function variableOf(tool: ToolName): string {
  return `GAMEDAY_${tool.toUpperCase().replaceAll('-', '_')}`;
}
