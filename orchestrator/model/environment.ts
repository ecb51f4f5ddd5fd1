/** Every environment variable that Gameday reads or sets. The help and docs/reference/environment.md are made from this table. */

/** The groups of the reference page, with their headings. Variables of the group `internal` are not on the page. */
export const VARIABLE_GROUPS = {
  commands: 'Commands',
  credentials: 'Credentials',
  tools: 'Tools',
  scripts: 'Set by Gameday for your scripts',
  nodes: 'Nodes of the four systems',
  deployment: 'Containers, pods and your own Prometheus',
  internal: 'Internal',
} as const;

export type VariableGroup = keyof typeof VARIABLE_GROUPS;

/** The help texts that have a section "Environment variables". */
export type HelpPage = 'gameday' | 'run' | 'bombarder';

export interface Variable {
  readonly names: readonly string[];
  readonly group: VariableGroup;
  /** Markdown. */
  readonly meaning: string;
  /** A short text for the first name in a command's help, as lines that fit into 80 columns. */
  readonly help?: { readonly page: HelpPage; readonly lines: readonly string[] };
}

export const VARIABLES: readonly Variable[] = [
  {
    names: ['GAMEDAY_DIRECTORY'],
    group: 'commands',
    meaning: 'The folder for runs and standing clusters, instead of `.gameday`.',
    help: { page: 'gameday', lines: ['Where runs and clusters are stored, instead of .gameday'] },
  },
  {
    names: ['GAMEDAY_DISK_GIB'],
    group: 'commands',
    meaning:
      "The size of each node's disk in a scenario with disk faults, in GiB. The default is 4, and 0.5 for a container's volume.",
  },
  {
    names: ['GAMEDAY_BRIDGE_CONNECTIONS'],
    group: 'commands',
    meaning: "The maximum number of connections to each node through a manifest's `connect`. The default is 64.",
  },
  {
    names: ['GAMEDAY_MIRROR'],
    group: 'tools',
    meaning: 'A mirror of `https://github.com`, for downloading tools.',
    help: { page: 'gameday', lines: ['Mirror of https://github.com to download tools from'] },
  },
  {
    names: ['GAMEDAY_K6'],
    group: 'tools',
    meaning: 'The k6 binary to use, instead of one from the `PATH` or the cache.',
    help: { page: 'gameday', lines: ['k6 binary to use; also GAMEDAY_PROMETHEUS and others,', 'see "gameday doctor"'] },
  },
  {
    names: [
      'GAMEDAY_PROMETHEUS',
      'GAMEDAY_PROMTOOL',
      'GAMEDAY_TOXIPROXY_SERVER',
      'GAMEDAY_ETCD',
      'GAMEDAY_NATS_SERVER',
      'GAMEDAY_ALERTMANAGER',
      'GAMEDAY_AMTOOL',
      'GAMEDAY_OTELCOL_CONTRIB',
      'GAMEDAY_JAEGER',
      'GAMEDAY_MICROMAMBA',
      'GAMEDAY_HELM',
      'GAMEDAY_KUBECTL',
    ],
    group: 'tools',
    meaning:
      'The same for the other tools. With `off` for Alertmanager, the collector or Jaeger, `up --observe` skips that tool.',
  },
  {
    names: ['GAMEDAY_ROCKSDB'],
    group: 'tools',
    meaning: 'The folder of the npm package `rocksdb-native`, which QR-Avalanche needs.',
  },
  {
    names: ['GAMEDAY_GRAFANA'],
    group: 'tools',
    meaning: 'The Grafana binary to use, or `off` for none.',
  },
  {
    names: ['GAMEDAY_GRAFANA_MIRROR'],
    group: 'tools',
    meaning: 'A mirror of `https://dl.grafana.com`.',
  },
  {
    names: ['GAMEDAY_HELM_MIRROR', 'GAMEDAY_KUBECTL_MIRROR'],
    group: 'tools',
    meaning: 'Mirrors of `https://get.helm.sh` and `https://dl.k8s.io`.',
  },
  {
    names: ['GRAFANA_HOME'],
    group: 'tools',
    meaning: "The folder of Grafana's deb or rpm package. The default is `/usr/share/grafana`.",
  },
  {
    names: ['CI'],
    group: 'tools',
    meaning: 'If set, Grafana is not downloaded.',
  },
  {
    names: ['XDG_CACHE_HOME'],
    group: 'tools',
    meaning: 'Tools are cached in `gameday/tools` under this folder. The default is `~/.cache`.',
  },
  {
    names: ['HTTPS_PROXY', 'HTTP_PROXY', 'NO_PROXY'],
    group: 'tools',
    meaning: 'The proxy for downloads. The lower-case names take precedence.',
    help: { page: 'gameday', lines: ['Proxy for downloads'] },
  },
  {
    names: ['NO_COLOR'],
    group: 'commands',
    meaning: 'Print without colours. `TERM=dumb` does the same.',
    help: { page: 'gameday', lines: ['Print without colours'] },
  },
  { names: ['GAMEDAY_IMAGE'], group: 'commands', meaning: 'The default of `--image` for Kubernetes.' },
  { names: ['KUBECONFIG'], group: 'commands', meaning: 'The file in which kubectl looks for `--context`.' },
  {
    names: ['SUDO_UID', 'SUDO_GID'],
    group: 'commands',
    meaning: 'Set by `sudo`. That user owns the files that Gameday writes to their folders.',
  },
  {
    names: ['GAMEDAY_REPORTS'],
    group: 'commands',
    meaning: 'The folder in which `ci/gameday.sh` collects reports. The default is `.gameday/reports`.',
  },
  {
    names: ['NODE_EXTRA_CA_CERTS'],
    group: 'commands',
    meaning: 'A file of CA certificates for Gameday, k6 and Prometheus. The last two also read `SSL_CERT_FILE`.',
  },
  {
    names: ['NODE_USE_ENV_PROXY'],
    group: 'commands',
    meaning: 'Gameday and k6 also use the proxy for remote nodes. By default they connect directly.',
  },
  {
    names: ['OTEL_EXPORTER_OTLP_ENDPOINT', 'OTEL_EXPORTER_OTLP_TRACES_ENDPOINT'],
    group: 'commands',
    meaning: "Your own OTLP/HTTP collector, for a system with `exporters: 'keep'`. The run then stores no spans.",
  },
  {
    names: ['GOGC', 'GOMEMLIMIT'],
    group: 'commands',
    meaning: "Go's garbage collector in k6. The defaults are `400` and half of the memory.",
  },
  {
    names: ['K6_SECRET_SOURCE'],
    group: 'commands',
    meaning: "The source of a script's [`k6/secrets`](systems.md#secrets-for-a-script), such as `file=secrets.txt`.",
  },
  {
    names: ['K6_*'],
    group: 'commands',
    meaning:
      "Connection and extension settings, such as `K6_DNS`, are passed to k6. Others could replace the scenario's load, and are ignored.",
  },
  {
    names: ['STRESS_TEST_DATA'],
    group: 'commands',
    meaning: 'The folder for data and logs of the key-value nodes that `bombarder` starts. The default is `data`.',
    help: { page: 'bombarder', lines: ['Directory for data and logs of the nodes (default: data)'] },
  },
  {
    names: ['GAMEDAY_PROMETHEUS_TOKEN'],
    group: 'credentials',
    meaning: 'The bearer token for `--prometheus`. A user and password in the URL take precedence.',
    help: { page: 'run', lines: ['Token for --prometheus; or _USER and _PASSWORD'] },
  },
  {
    names: ['GAMEDAY_PROMETHEUS_USER', 'GAMEDAY_PROMETHEUS_PASSWORD'],
    group: 'credentials',
    meaning: 'Basic authentication for `--prometheus`, if there is no token.',
  },
  {
    names: ['GAMEDAY_REMOTE_WRITE_TOKEN', 'GAMEDAY_REMOTE_WRITE_USER', 'GAMEDAY_REMOTE_WRITE_PASSWORD'],
    group: 'credentials',
    meaning: 'The same for `--remote-write`.',
    help: { page: 'run', lines: ['The same for --remote-write'] },
  },
  {
    names: ['GAMEDAY_LOAD'],
    group: 'scripts',
    meaning: 'For a load script: one JSON document with the addresses of the nodes, the rate and the objectives.',
  },
  {
    names: ['GAMEDAY_COPY'],
    group: 'scripts',
    meaning: 'For a load script: `true` if the load goes to a copy of your Compose project, whose data it may change.',
  },
  {
    names: ['GAMEDAY_NODES'],
    group: 'scripts',
    meaning: 'For a file that `gameday script` runs: the base URLs of the nodes, separated by spaces.',
  },
  {
    names: ['LOG_LEVEL'],
    group: 'nodes',
    meaning: 'The log level. The default is `info`. The key-value store reads `RUST_LOG` as well.',
    help: {
      page: 'bombarder',
      lines: ['Log level of the nodes: trace, debug, info, warn or error', '(default: info); RUST_LOG works as well'],
    },
  },
  {
    names: ['GAMEDAY_ADMIN_TOKEN'],
    group: 'nodes',
    meaning: 'The bearer token for the endpoints that `--faults` opens.',
  },
  {
    names: ['OTEL_TRACES_SAMPLER_ARG'],
    group: 'nodes',
    meaning: 'The share of requests that a node traces by itself, from 0 to 1. The default is 0.05.',
  },
  {
    names: ['OTEL_*'],
    group: 'nodes',
    meaning: "OpenTelemetry's [other variables for traces](metrics.md#your-own-collector).",
  },
  {
    names: ['NATS_URL', 'NATS_USER', 'NATS_PASSWORD'],
    group: 'nodes',
    meaning: 'Counters: the NATS servers, separated by commas, and the login.',
  },
  {
    names: ['NODE_ID', 'PORT', 'GUN_PEERS', 'GUN_TOKEN'],
    group: 'nodes',
    meaning: "Graph: the node's name and port, the URLs of the relays, and their token.",
  },
  {
    names: ['GAMEDAY_IMAGE_TAG'],
    group: 'deployment',
    meaning: 'Compose: the tag of the image `gameday-node`. The file `.env` sets it.',
  },
  {
    names: ['GAMEDAY_SEAL'],
    group: 'internal',
    meaning: "The runner's pod: the names that its DNS server answers. A run sets it.",
  },
  {
    names: ['GAMEDAY_PROCESSES', 'GAMEDAY_HOST_NODES', 'GAMEDAY_BACKING'],
    group: 'deployment',
    meaning: 'Pods: the numbers of processes, of nodes in each, and of backing servers, in the ConfigMap `gameday`.',
  },
  {
    names: ['GAMEDAY_RUN_SECRET'],
    group: 'deployment',
    meaning:
      "Your Compose file: in a service's `environment`, it expands to the run's `plan.secret`. Do not set it yourself.",
  },
  {
    names: ['GAMEDAY_SECRET'],
    group: 'deployment',
    meaning: 'Pods: the secret from which the nodes derive their keys, in the Secret `gameday`.',
  },
  {
    names: ['GAMEDAY_DASHBOARDS'],
    group: 'deployment',
    meaning: 'The folder from which `grafana/provisioning/` loads the dashboards.',
  },
  {
    names: ['GAMEDAY_DASHBOARD_BASE', 'GAMEDAY_RUNBOOK_BASE'],
    group: 'deployment',
    meaning: 'For `prometheus/prometheus.yml`: the base URL for links in alerts, with a trailing slash.',
  },
  { names: ['GAMEDAY_LAUNCHER'], group: 'internal', meaning: 'The id of the process with which this one must end.' },
  {
    names: ['GAMEDAY_COMMAND'],
    group: 'internal',
    meaning: 'The process of the command for which this one makes runs.',
  },
  {
    names: ['GAMEDAY_ROW'],
    group: 'internal',
    meaning: 'The row of an audit that a process in namespaces of its own runs, such as `2 of 4`.',
  },
  {
    names: ['GAMEDAY_ENCLOSED_SCENARIO'],
    group: 'internal',
    meaning: 'The scenario that a process in namespaces of its own is to run.',
  },
  {
    names: ['GAMEDAY_SEARCH_FOLDER', 'GAMEDAY_JOB'],
    group: 'internal',
    meaning:
      'For a worker of a search or an audit: the folder of the search, and which job of how many it is, such as `2/4`.',
  },
  {
    names: ['GAMEDAY_ADDRESSES'],
    group: 'internal',
    meaning: "For each node, the values of a script's address variables. Each virtual user gets those of one node.",
  },
  { names: ['GAMEDAY_TAGGED'], group: 'internal', meaning: 'The scenarios of k6 whose first iterations a step tags.' },
  { names: ['GAMEDAY_EXEC'], group: 'internal', meaning: "The script's function that a scenario of k6 runs." },
  {
    names: ['GAMEDAY_DIRECT_HOSTS'],
    group: 'internal',
    meaning: "The hosts besides the nodes for which k6 must not use the shell's proxy.",
  },
  {
    names: ['GAMEDAY_BROWSER', 'GAMEDAY_BROWSER_RULES', 'GAMEDAY_BROWSER_SKIPS'],
    group: 'internal',
    meaning: "The browser of a k6 script, and the rules on hosts that a run adds to k6's or takes from them.",
  },
  {
    names: ['GAMEDAY_GATE_HANDOVER'],
    group: 'internal',
    meaning: 'The file that names the builds of a gate, for its process in a network namespace.',
  },
  {
    names: ['GAMEDAY_LEFT_NAMESPACES'],
    group: 'internal',
    meaning: "The machine's namespaces, in a command that has started itself again in others.",
  },
  {
    names: ['GAMEDAY_RUN_ID', 'GAMEDAY_RUN_DIRECTORY', 'GAMEDAY_NODE_MARK'],
    group: 'internal',
    meaning: 'Marks by which the processes of a run, and those of one node, are found.',
  },
  {
    names: ['GAMEDAY_TEST_CONTEXT'],
    group: 'internal',
    meaning: "The cluster of Gameday's own Kubernetes tests; see dev/checks/kubernetes/README.md.",
  },
];

/** The rows of the section "Environment variables" in one help text: a name, or '' for a further line, and the text. */
export function variablesHelp(page: HelpPage): (readonly [string, string])[] {
  return VARIABLES.flatMap(({ names, help }) =>
    help?.page === page ? help.lines.map((line, index) => [index === 0 ? names[0]! : '', line] as const) : [],
  );
}
