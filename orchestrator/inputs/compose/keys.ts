/**
 * What the copy of a project does with each key of the Compose specification. A key that is not listed here is refused, since it
 * could tie the copy to the original.
 */

import { byName } from '../../../basics/by_name.ts';
import { GamedayError } from '../../model/error.ts';
import type { Device, Network, Service, Volume } from './project.ts';
import { isFields } from './yaml_file.ts';

/** Returns the step that helps if a value is refused. Any other value is kept. */
type Check = (value: never) => string | undefined;

/**
 * A harmless key is kept. For `rewrite` the copy sets a value of its own, and for `drop` none. A table applies to a mapping, or to
 * each item of a list.
 */
export type Decision = 'keep' | 'rewrite' | 'drop' | Check | Table;

export interface Table {
  /** The key `*` stands for names that the user chooses. */
  readonly [key: string]: Decision;
}

/** The end of each refusal. */
export const SECOND_FILE = 'To change it only for runs, add a second Compose file to `compose.file` in the manifest.';

const SHARED_NAMESPACE = /^(host$|container:)/;
/** Matches devices that hold no data and that several programs can use at once, and GPUs by their CDI names. */
export const SHAREABLE_DEVICE =
  /^\/dev\/(null|zero|full|u?random|hwrng|fuse|kvm|kfd|dxg|net\/tun|vhost-\w+|nvidia[\w/-]*|(dri|snd|accel)(\/.*)?)$|^[\w.-]+\/gpu=/;

function all(decision: Decision, keys: string): Table {
  return Object.fromEntries(keys.split(/\s+/).map((key) => [key, decision]));
}

function refuse(pattern: RegExp, step: string): Check {
  return (value: string) => (pattern.test(value) ? step : undefined);
}

function checkDevice(device: string | Device): string | undefined {
  const source = typeof device === 'string' ? device.split(':')[0]! : device.source;
  return SHAREABLE_DEVICE.test(source) ? undefined : 'remove the device, or use a volume instead';
}

const BUILD: Table = {
  ...all('keep', 'context dockerfile dockerfile_inline additional_contexts args target platforms secrets ssh'),
  ...all('keep', 'cache_from no_cache no_cache_filter provenance sbom shm_size ulimits isolation'),
  ...all('keep', 'extra_hosts privileged entitlements'),
  // These would move the user's tags, write to their cache, or pass labels on to the containers.
  ...all('drop', 'tags pull cache_to labels'),
  network: refuse(/^(?!(default|host|none)$)/, 'build on the default network'),
};

const HOOK = all('keep', 'command user privileged working_dir environment');

/** A bind mount that may be written gets another source. */
const MOUNT: Table = {
  type: refuse(/^(?!(bind|volume|tmpfs|image)$)/, 'use a volume or a bind mount'),
  ...all('keep', 'source target read_only consistency'),
  // With propagation, a mount that the container makes would appear on the host.
  bind: { ...all('keep', 'create_host_path recursive selinux'), propagation: 'drop' },
  volume: { ...all('keep', 'nocopy subpath'), labels: 'drop' },
  tmpfs: all('keep', 'size mode'),
  image: { subpath: 'keep' },
};

const SERVICE: Table = {
  // The process.
  ...all('keep', 'command entrypoint environment env_file working_dir user group_add init tty stdin_open'),
  ...all('keep', 'healthcheck restart stop_signal stop_grace_period'),
  pre_start: { ...HOOK, image: 'keep', per_replica: 'keep' },
  post_start: HOOK,
  pre_stop: HOOK,
  depends_on: 'rewrite',

  // Its image. A policy such as `always` would move the user's tag.
  ...all('keep', 'image platform'),
  build: BUILD,
  pull_policy: 'rewrite',
  pull_refresh_after: 'drop',

  // Its resources. Under the same parent, the copy would use up the limits of the original.
  ...all('keep', 'cpus cpuset cpu_count cpu_percent cpu_shares cpu_quota cpu_period cpu_rt_period cpu_rt_runtime'),
  ...all('keep', 'mem_limit mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj shm_size'),
  ...all('keep', 'blkio_config gpus pids_limit storage_opt ulimits'),
  cgroup_parent: 'drop',
  scale: 'rewrite',
  deploy: {
    ...all('keep', 'resources restart_policy'),
    replicas: 'rewrite',
    ...all('drop', 'mode endpoint_mode labels placement rollback_config update_config'),
  },

  // Its permissions. A run names those that reach beyond the container.
  ...all('keep', 'privileged cap_add cap_drop security_opt sysctls device_cgroup_rules'),
  ...all('keep', 'runtime annotations isolation cgroup userns_mode uts'),
  pid: refuse(SHARED_NAMESPACE, 'remove it, or use `pid: service:NAME`'),
  ipc: refuse(SHARED_NAMESPACE, 'use `shm_size` for more shared memory, or `ipc: service:NAME`'),
  devices: checkDevice,
  use_api_socket: refuse(/^true$/, 'remove it'),
  credential_spec: () => 'remove it',

  // Its files.
  ...all('keep', 'read_only tmpfs configs secrets'),
  volumes: MOUNT,
  volumes_from: refuse(/^container:/, 'name a service of the project, or use a volume'),

  // Its network.
  ...all('keep', 'hostname domainname mac_address expose extra_hosts dns dns_opt dns_search'),
  ...all('rewrite', 'ports links container_name'),
  networks: {
    '*': {
      ...all('keep', 'interface_name mac_address link_local_ips driver_opts priority gw_priority'),
      ...all('rewrite', 'aliases ipv4_address ipv6_address'),
    },
  },
  network_mode: refuse(/^(?!(none|bridge|default)$|service:)/, 'remove it, and call other services by their names'),
  external_links: 'drop',

  // By its labels, a proxy or an updater would take the copy for one of the user's containers. A log driver may ship the logs.
  labels: 'rewrite',
  ...all('drop', 'label_file logging'),

  // Compose has applied these already, or uses them for other commands.
  ...all('drop', 'extends profiles attach develop'),

  // These create or change something outside Docker's containers.
  provider: () => 'use an image instead',
  models: () => 'give the URL of the model in `environment` instead',
};

/** Each network of the copy is a new bridge. */
const NETWORK: Table = {
  internal: 'keep',
  ...all('rewrite', 'ipam driver_opts enable_ipv6'),
  ...all('drop', 'name external driver attachable labels enable_ipv4'),
};

/** Each volume of the copy is new and local. */
const VOLUME: Table = { driver_opts: 'rewrite', ...all('drop', 'name external driver labels') };

export const KEYS = { service: SERVICE, network: NETWORK, volume: VOLUME } as const;

interface Definitions {
  readonly service: Service;
  readonly network: Network;
  readonly volume: Volume;
}

/**
 * Returns the keys of a service, a network or a volume that the copy keeps.
 * @throws USAGE for a key that is refused or unknown
 */
export function harmlessPart<Kind extends keyof Definitions>(
  kind: Kind,
  name: string,
  definition: Definitions[Kind] | null | undefined,
): Definitions[Kind] {
  return decided(definition ?? {}, KEYS[kind], `the ${kind} ${name}`, []) as Definitions[Kind];
}

function decided(value: unknown, decision: Decision | undefined, owner: string, path: readonly string[]): unknown {
  if (decision === 'drop' || decision === 'rewrite') return undefined;
  if (decision === 'keep' || value === undefined || value === null) return value;
  const key = path.join('.');
  if (decision === undefined)
    throw refusal(`${owner} has \`${key}\`, and Gameday does not know whether that is safe in a copy: remove it`);
  if (Array.isArray(value)) return value.map((item) => decided(item, decision, owner, path));
  if (typeof decision === 'function') {
    const step = decision(value as never);
    if (step === undefined) return value;
    const shown = isFields(value) ? value.source : value;
    const setting = shown === undefined ? key : `${key}: ${shown}`;
    throw refusal(`${owner} has \`${setting}\`, so a run could not isolate its copy from your stack: ${step}`);
  }
  const entries = Object.entries(value).map(([name, item]) => {
    const forExtension = name.startsWith('x-') ? 'drop' : undefined;
    return [name, decided(item, decision['*'] ?? byName(decision)[name] ?? forExtension, owner, [...path, name])];
  });
  return byName(Object.fromEntries(entries.filter(([, item]) => item !== undefined)));
}

function refusal(reason: string): GamedayError {
  return new GamedayError('USAGE', `${reason}. ${SECOND_FILE}`);
}
