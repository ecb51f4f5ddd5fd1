/** What the faults that wait for a call share: the wait, and the words for its result. */
import { counted } from '../../../basics/counted.ts';
import { listNames, listText } from '../../../basics/list_text.ts';
import type { ClusterNode } from '../../members/types.ts';
import type { FaultParameters } from '../../model/scenario.ts';
import { howToSeeCalls } from '../../programs/call_watcher/permissions.ts';
import type { ArmedPoint, Hit, Seen } from '../../programs/call_watcher/watcher.ts';

const CALLS_NAMED_MAX = 8;

/** Arms the point. Disarming it lets a node that is stopped there run again, unless another fault has paused it meanwhile. */
export async function arm(node: ClusterNode, { call, moment, file, nth }: FaultParameters): Promise<ArmedPoint> {
  if (node.calls === undefined) throw new Error(`the system calls of ${node.name} are not watched`);
  const point = await node.calls.watcher.arm({ call: call!, action: moment ?? 'fail', file, nth });
  const disarm = async () => {
    const seen = await point.disarm();
    if (seen.isStopped && node.state === 'running') await node.resume();
    return seen;
  };
  let disarmed: Promise<Seen> | undefined;
  return { hit: point.hit, disarm: () => (disarmed ??= disarm()) };
}

/** Resolves with undefined if `until` aborts first. */
export function hitOf(point: ArmedPoint, until: AbortSignal): Promise<Hit | undefined> {
  return new Promise((resolve, reject) => {
    const giveUp = () => resolve(undefined);
    if (until.aborted) giveUp();
    until.addEventListener('abort', giveUp, { once: true });
    point.hit.then(resolve, reject).finally(() => until.removeEventListener('abort', giveUp));
  });
}

/** Returns `fsync of wal/3.log (fdatasync)` or `rename of a.tmp to a`. */
export function describeHit({ call }: FaultParameters, { systemCall, files }: Hit): string {
  const names = files.map((file) => (file === '.' ? 'the data directory' : file)).join(' to ');
  return `${call} of ${names}${systemCall.startsWith(call!) ? '' : ` (${systemCall})`}`;
}

/** Says that the node did not reach the point, which calls it made instead, and what to change. */
export function describeMiss(
  { name }: Pick<ClusterNode, 'name'>,
  { call, file, nth = 1, during }: FaultParameters,
  { matched, calls, outside, hidden }: Seen,
  waitedMs: number,
): string {
  const wanted = `${call}${file === undefined ? '' : ` of ${file}`}`;
  const made = matched === 0 ? `no ${wanted}` : `${counted(matched, 'call')} to ${wanted}, and \`nth\` is ${nth},`;
  const when = `${during ? 'during its startup of' : 'within'} ${(waitedMs / 1000).toFixed(1)} s`;
  const missed = matched >= nth ? `${name} reached its ${wanted} too late` : `${name} made ${made} ${when}`;
  if (hidden > 0)
    return `${missed}. Gameday had no permission to see the files of ${counted(hidden, 'call')}: ${howToSeeCalls()}`;
  if (calls.length === 0 && outside > 0)
    return `${missed}. It made ${counted(outside, 'call')} on other files: a node's data must be in \`node.dataDirectory\``;
  const next = during ? 'name another call' : 'name another call, or raise `within`';
  if (calls.length === 0)
    return `${missed}, nor any other call on its data: ${during ? 'leave out `during`' : 'raise `within`, and make sure that the load writes'}`;
  const rows = calls
    .toSorted((a, b) => Number(b.call === call) - Number(a.call === call) || b.count - a.count)
    .map((row) => `${row.call} of ${row.file} (${row.count})`);
  const more = rows.length > CALLS_NAMED_MAX ? [`${rows.length - CALLS_NAMED_MAX} more`] : [];
  return `${missed}. Its calls were ${listText([...rows.slice(0, CALLS_NAMED_MAX), ...more])}: ${next}`;
}

/** Returns the remark on the targets that did not reach the point while others did. */
export function describeSpared(nodes: readonly ClusterNode[]): string[] {
  return nodes.length === 0 ? [] : [`${listNames(nodes)} did not reach the point`];
}
