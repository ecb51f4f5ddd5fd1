/** Finds the logs of the system and of its clients. Those of Prometheus and Gameday's other tools are not among them. */
import { readdirSync } from 'node:fs';
import { orUndefined } from '../../files/or_undefined.ts';
import { BRIDGE } from '../../model/bridge.ts';
import { sidecarName } from '../../model/sidecar_name.ts';

export interface LogSource {
  /** The name of the file in the folder of logs. */
  readonly file: string;
  /** Such as `node 0`, `sentinel of node 0`, `db` or `driver`. */
  readonly name: string;
  /** The name of the cluster's member that wrote the log, or whose sidecar did. Absent for a client. */
  readonly member?: string;
}

export function listLogs(logDirectory: string): LogSource[] {
  const files = orUndefined(() => readdirSync(logDirectory)) ?? [];
  return files.flatMap((file) => identify(file) ?? []);
}

function identify(file: string): LogSource | undefined {
  if (file === `${BRIDGE}.log`) return { file, name: 'driver' };
  if (/^k6(-\d+)?\.log$/.test(file)) return { file, name: 'k6' };
  if (file.startsWith('runbook-')) return undefined;
  const container = /^container-(.+)\.log$/.exec(file)?.[1];
  if (container !== undefined) return { file, name: container, member: container };
  const [, group, index, sidecar] = /^([^.]+)_(\d+)(?:\.(.+))?\.log$/.exec(file) ?? [];
  if (group === undefined) return undefined;
  const member = `${group} ${index}`;
  return { file, member, name: sidecar === undefined ? member : sidecarName(sidecar, member) };
}
