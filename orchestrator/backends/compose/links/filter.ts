/** A filter is a container that drops or delays what another container sends. `tools/link_filter/main.go` has its program. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { within } from '../../../../basics/within.ts';
import { LINK_FILTER } from '../../../../tools/programs/link_filter.ts';
import { docker } from '../../../programs/index.ts';
import { filterLabel } from '../removal.ts';

const ANSWER_MS = 60_000;
/** The filter needs NET_ADMIN for its device and routes, and NET_RAW to send packets on. */
const PERMISSIONS = '--cap-drop ALL --cap-add NET_ADMIN --cap-add NET_RAW --device /dev/net/tun --read-only'.split(' ');

/** What happens to the packets for some addresses. */
export interface Rule {
  readonly name: string;
  readonly to: readonly string[];
  readonly drops: boolean;
  readonly delayMs?: number | undefined;
  readonly jitterMs?: number | undefined;
}

/** The name has the prefix of the copy's images, so the image is removed with them. */
function imageName(copy: string): string {
  return `${copy}-gameday-${LINK_FILTER}`;
}

/** Makes an image that holds only the filter's program, which lies in `folder`. No registry is asked. */
export async function importFilterImage(copy: string, folder: string, signal: AbortSignal): Promise<void> {
  const { create } = await import('tar');
  const input = Readable.from(create({ cwd: folder, portable: true }, [LINK_FILTER]));
  await docker(['import', '-', imageName(copy)], { input, signal });
}

export class LinkFilter {
  /** The number of packets that each rule had met when the filter last answered. */
  met: Readonly<Record<string, number>> = {};
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #answers: AsyncIterator<string>;
  readonly #complaint: Promise<string>;

  /** Starts the filter in the network namespace of a container. It ends with its stdin, and so also with this process. */
  constructor(copy: string, container: string) {
    const place = ['--network', `container:${container}`, '--label', filterLabel(copy)];
    const words = ['run', '--interactive', '--rm', '--pull', 'never', '--log-driver', 'none', ...place, ...PERMISSIONS];
    // The filter must not get the terminal's Ctrl-C.
    this.#child = spawn('docker', [...words, imageName(copy), `/${LINK_FILTER}`], { env: process.env, detached: true });
    // Both errors also end the output, which `apply` reports.
    this.#child.on('error', () => undefined);
    this.#child.stdin.on('error', () => undefined);
    this.#answers = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
    this.#complaint = text(this.#child.stderr);
  }

  /** Replaces the rules, and resolves when the kernel has taken their routes. Rejects if the filter has ended. */
  async apply(rules: readonly Rule[]): Promise<void> {
    this.#child.stdin.write(`${JSON.stringify(rules)}\n`);
    const answer = await within(ANSWER_MS, 'the filter', () => this.#answers.next());
    if (answer.done) throw new Error((await this.#complaint).trim().split('\n')[0] || 'it has ended');
    this.met = JSON.parse(answer.value) as LinkFilter['met'];
  }

  end(): void {
    this.#child.stdin.end();
  }
}
