/** `../zookeeper/system.ts` for the older search, which knows no `maven:` programs. It runs those that the benchmark has obtained. */
import { existsSync, readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { System } from '../../../../api/system.ts';
import zookeeper from '../zookeeper/system.ts';

/** The folder of the tool cache with the release's jars, and with a `java` that has them as its class path. */
function folderOf(version: string): string {
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'gameday/tools/programs/maven');
  const folder = readdirSync(cache)
    .filter((name) => name.startsWith(`zookeeper+${version}+`))
    .map((name) => join(cache, name))
    .find((path) => existsSync(join(path, 'bin/java')));
  if (folder === undefined)
    throw new Error(`ZooKeeper ${version} is not in ${cache}: \`gameday bench search\` obtains it`);
  return folder;
}

export default {
  ...zookeeper,
  programs: [],
  start(node, plan) {
    const { command, files } = zookeeper.start(node, plan);
    const folder = folderOf(plan.parameters.version!);
    // The server's account may enter a folder that one of its variables names.
    return { command: [join(folder, 'bin/java'), ...command.slice(1)], files, environment: { ZOOKEEPER_HOME: folder } };
  },
} satisfies System;
