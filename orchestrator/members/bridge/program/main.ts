/** The bridge: serves the `connect` of a manifest over HTTP on loopback. It reads a `BridgeOrder` from its standard input. */
import { once } from 'node:events';
import { renameSync, writeFileSync } from 'node:fs';
import module from 'node:module';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { NodePlace, System } from '../../../../api/system.ts';
import { mask } from '../../../../basics/secrets/mask.ts';
import { connectTo, userPlan } from '../../../inputs/manifest/functions.ts';
import { importUserModule } from '../../../inputs/manifest/user_module.ts';
import type { BridgeOrder } from '../../../model/bridge.ts';
import { isInReach, isOfOther, strayDial } from './confinement.ts';
import { DrivenNode } from './driven_node.ts';
import { ErrorLog } from './error_log.ts';
import { checkedRoleConnection, reasonOf } from './mistakes.ts';
import { OpeningBudget } from './pacing.ts';
import { unlessRefused } from './refusals.ts';
import { bridgeRoutes } from './routes.ts';
import { openSession } from './session.ts';
import { fitToShards, shardingOf } from './shards/sharding.ts';
import { watchSockets } from './sockets.ts';
import { StrainWatch } from './strain_watch.ts';
import { OpeningTurns } from './turns.ts';

// An `import` of this module would also load `fetch` and `WebSocket`, which is a fifth of the start.
const { createServer } = process.getBuiltinModule('node:http');

/** The backlog must hold the connections of all of k6's clients at once. */
const BACKLOG = 4096;

const { manifestFile, plan, addressFile, connections, reach, historyFile } = (await json(process.stdin)) as BridgeOrder;
const manifest = (await importUserModule(manifestFile)).default as System;

const log = new ErrorLog(console.error);

let mistake: string | undefined;
const watch = watchSockets((address) => {
  const stray = isInReach(address, reach) ? undefined : strayDial(address, plan);
  if (stray === undefined) return;
  // The driver may catch the error and try again.
  mistake ??= stray.message;
  throw stray;
});
const strainWatch = new StrainWatch(connections);
const budget = new OpeningBudget();
const turns = new OpeningTurns();
const opener = (place: NodePlace, check?: typeof checkedRoleConnection) => {
  const inTurn = turns.ofNode();
  const connect = async () => {
    strainWatch.noteOpening();
    return fitToShards(manifest, await connectTo(manifest, place, plan));
  };
  return unlessRefused(watch, (watchAttempt) =>
    inTurn(() => openSession(connect, watchAttempt, check, (address) => isOfOther(address, place, plan))),
  );
};
const drive = (place: NodePlace, name: string, check?: typeof checkedRoleConnection) =>
  new DrivenNode({
    open: opener(place, check),
    connections,
    budget,
    stalledMs: () => strainWatch.stalledMs,
    onCrowded: () => strainWatch.noteCrowded(),
    onFailure: (message) => log.add(name, message),
    onMistake: (message) => {
      mistake ??= message;
      log.add(name, message);
    },
  });
const nodes = plan.nodes.map((place, position) => drive(place, `node ${position}`));
const servers = new Map(
  (plan.backing ?? [])
    .filter(({ group }) => manifest.groups?.[group!]?.connect !== undefined)
    .map((place) => [place.id!, drive(place, `${place.group} ${place.index}`, checkedRoleConnection)]),
);

const sharding = shardingOf(manifest, userPlan(manifest, plan), nodes, (message) => {
  mistake ??= message;
});
const routes = bridgeRoutes({
  nodes,
  servers,
  mistake: () => mistake && mask(mistake),
  strainWatch,
  sharding,
  ownLoad:
    historyFile === undefined ? undefined : new (await import('./own_load.ts')).OwnLoad(nodes, sharding, historyFile),
});
// The bridge never closes an idle connection: a request that crossed the closing would have an unknown outcome.
const server = createServer({ keepAliveTimeout: 0 }, routes);
await once(server.listen({ host: '127.0.0.1', port: 0, backlog: BACKLOG }), 'listening');
const written = `${addressFile}.${process.pid}.new`;
writeFileSync(written, `http://127.0.0.1:${(server.address() as AddressInfo).port}`, { flag: 'wx' });
renameSync(written, addressFile);
// Node writes the compile cache at exit, and the bridge is killed.
module.flushCompileCache();

// A driver emits 'error' when it loses its node. Without a listener that is thrown, as is a rejection that nobody awaits.
process.on('uncaughtException', (error) => log.add('the driver reported', reasonOf(error)));
