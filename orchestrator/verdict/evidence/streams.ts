/** Checks that the messages of WebSockets and gRPC streams were answered. */

import { totalOf } from '../../programs/k6/totals.ts';
import { disturbedShare } from './failures.ts';
import { type Load, missing, type RawFinding, shown } from './inputs.ts';

/** For each kind of stream, k6's metrics of opened streams, sent messages and received messages. */
const STREAMS = [
  ['WebSocket', 'ws_sessions', 'ws_msgs_sent', 'ws_msgs_received'],
  ['gRPC stream', 'grpc_streams', 'grpc_streams_msgs_sent', 'grpc_streams_msgs_received'],
] as const;

/**
 * Checks that streams were answered, since a server may accept one and do nothing else. Outside faults, at least half
 * of the streams on which something was sent need an answer.
 */
export function streamFindings(load: Load): RawFinding[] {
  const { summary } = load;
  return STREAMS.flatMap(([what, openedMetric, sentMetric, receivedMetric]) => {
    const opened = totalOf(summary, openedMetric);
    const sent = totalOf(summary, sentMetric);
    const received = totalOf(summary, receivedMetric);
    if (sent + received === 0) return [];
    const counts = `${what} messages, as k6 counts them: ${sent} sent, ${received} received`;
    const isOneWay = summary.thresholds.some(({ metric }) => metric.startsWith(sentMetric));
    const due = (Math.min(opened, sent) * (1 - disturbedShare(load))) / 2;
    if (isOneWay || (received > 0 && received >= due)) return [shown(counts)];
    return [
      missing(
        `${counts}; let the script wait for answers or, if none are to come, give it a threshold on \`${sentMetric}\``,
      ),
    ];
  });
}
