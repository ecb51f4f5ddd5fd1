// @needs time one-piece

import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { catalogue, isGo, toolNames, variableOf } from './catalogue.ts';
import { obtain } from './obtain.ts';
import { thisMachine } from './surroundings.ts';
import { serveRelease } from './testing/release_server.ts';

test('every tool that has a pinned module builds from it, and calls itself by its version', async () => {
  // The collector and Jaeger take five minutes more, which CI does not have.
  const tools = catalogue
    .filter(isGo)
    .filter(({ build }) => build.module !== 'tracing')
    .flatMap(toolNames);
  await using nothing = await serveRelease(new Map());
  // Packages that this machine has compiled before are not compiled again.
  const GOCACHE = execFileSync('go', ['env', 'GOCACHE'], { encoding: 'utf8' }).trim();
  const XDG_CACHE_HOME = await mkdtemp(join(tmpdir(), 'gameday-build-'));
  try {
    const machine = thisMachine();
    const environment: Record<string, string | undefined> = {
      ...machine.environment,
      XDG_CACHE_HOME,
      GOCACHE,
      GAMEDAY_MIRROR: nothing.url,
      ...Object.fromEntries(tools.map((tool) => [variableOf(tool), undefined])),
    };
    const built = await obtain(tools, { surroundings: { ...machine, environment } });
    expect([...built.values()].map(({ name, version, source }) => `${name} ${version} ${source}`)).toEqual([
      'prometheus 3.15.0 built',
      'promtool 3.15.0 built',
      'toxiproxy-server 2.11.0 built',
      'etcd 3.7.5 built',
      'nats-server 2.15.2 built',
      'alertmanager 0.31.0 built',
      'amtool 0.31.0 built',
    ]);
  } finally {
    await rm(XDG_CACHE_HOME, { recursive: true });
  }
}, 3_600_000);
