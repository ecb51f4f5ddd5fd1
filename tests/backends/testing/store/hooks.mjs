// The hooks that a team would write for servers that it runs itself: here containers, and their own firewalls.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** @param containers the `id` and `address` of each, by position */
export function hooks(containers) {
  const docker = (word) => (index) => run('docker', [word, containers[index].id]);

  async function dropAt({ id }, senders) {
    const { stdout: pid } = await run('docker', ['inspect', '--format={{.State.Pid}}', id]);
    const rules = senders.map(({ address }) => `ip saddr ${address} drop;`).join(' ');
    const table = `table ip cut { chain input { type filter hook input priority 0; ${rules} }; }`;
    await run('nsenter', [
      `--net=/proc/${pid.trim()}/ns/net`,
      'nft',
      `add table ip cut; delete table ip cut; ${table}`,
    ]);
  }

  function cut(links) {
    const sendersTo = (index) => links.filter(({ to }) => to === index).map(({ from }) => containers[from]);
    return Promise.all(containers.map((container, index) => dropAt(container, sendersTo(index))));
  }

  return {
    kill: docker('kill'),
    stop: docker('stop'),
    start: docker('start'),
    pause: docker('pause'),
    resume: docker('unpause'),
    cut,
  };
}
