/** How fast this machine is at what a write is made of, when nothing is replicated: no store can be faster. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { obtainCertificates } from '../../services/kit/certificates.ts';
import { alone, type Findings, median } from '../bench.ts';
import { buildGoModule } from '../build.ts';
import { measureGoLoad, NO_GO } from './go_load.ts';
import { measureLoad } from './load.ts';
import type { KvPlan } from './plan.ts';
import { prefill } from './sides.ts';
import { CLIENTS } from './workloads.ts';

export const LIMIT_METRICS: readonly string[] = [
  ...['limit_http_requests_per_second', 'limit_http_round_trip_seconds', 'limit_tls_round_trip_seconds'],
  'limit_http_requests_per_second_by_go',
];

const ROUND_TRIPS = 5_000;
const WARM_UP_ROUND_TRIPS = 1_000;
const MESSAGE_BYTES = 400;

export async function measureLimits(plan: KvPlan): Promise<Findings> {
  await writeKeyAndCertificate(plan.context.directory);
  await using side = await plan.start('bare');
  const keysFile = await prefill(side, 1, plan.context.signal);
  const load = { operation: 'write', seconds: plan.seconds, keysFile } as const;
  const many = await measureLoad(side, { ...load, clients: CLIENTS }, plan.programs);
  const one = await measureLoad(side, { ...load, clients: 1 }, plan.programs);
  const client = await buildGoModule('kv_client');
  const byGo = client === null ? null : await measureGoLoad(client, side, { ...load, clients: CLIENTS }, plan.programs);
  const tls = await tlsRoundTrip(side.cluster.nodes[0]!.place.ports.tls!, plan.context.signal);
  return {
    metrics: [
      alone('limit_http_requests_per_second', many.perSecond, 'requests/s'),
      ...(byGo === null ? [] : [alone('limit_http_requests_per_second_by_go', byGo.perSecond, 'requests/s')]),
      alone('limit_http_round_trip_seconds', one.p50Seconds, 'seconds'),
      alone('limit_tls_round_trip_seconds', tls, 'seconds'),
    ],
    notes: [
      'limit_http_*: the same load on three bare node:http servers, which answer at once; ' +
        `CPU for 1,000 requests: servers ${per1000(many.usage.nodes, many.operations)} s, k6 ${per1000(many.usage.client, many.operations)} s`,
      ...(byGo === null ? [`limit_http_requests_per_second_by_go was not measured: ${NO_GO}`] : []),
      `limit_tls_round_trip_seconds: ${MESSAGE_BYTES} bytes to a bare TLS server in another process and back, median of ${ROUND_TRIPS}`,
    ],
  };
}

function per1000(seconds: number, operations: number): string {
  return ((seconds / operations) * 1000).toFixed(3);
}

/** Seconds, the median. */
async function tlsRoundTrip(port: number, signal: AbortSignal): Promise<number> {
  const socket = connect({ port, host: '127.0.0.1', rejectUnauthorized: false });
  await once(socket, 'secureConnect', { signal });
  socket.setNoDelay(true);
  const message = Buffer.alloc(MESSAGE_BYTES, 'x');
  const seconds: number[] = [];
  try {
    for (let trip = 0; trip < WARM_UP_ROUND_TRIPS + ROUND_TRIPS; trip += 1) {
      const begin = performance.now();
      socket.write(message);
      for (let got = 0; got < MESSAGE_BYTES;) {
        const [piece] = (await once(socket, 'data', { signal })) as [Buffer];
        got += piece.length;
      }
      if (trip >= WARM_UP_ROUND_TRIPS) seconds.push((performance.now() - begin) / 1000);
    }
  } finally {
    socket.destroy();
  }
  return median(seconds);
}

async function writeKeyAndCertificate(directory: string): Promise<void> {
  const { certificate, key } = await obtainCertificates(join(directory, 'bare-ca'), 0);
  writeFileSync(join(directory, 'bare.pem'), certificate);
  writeFileSync(join(directory, 'bare.key'), key, { mode: 0o600 });
}
