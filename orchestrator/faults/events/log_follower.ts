/** Follows the logs of some members from their present ends, and finds the first line that matches. */
import { statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Context, createContext, runInContext } from 'node:vm';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { withoutColors } from '../../../basics/printable.ts';
import { readFrom } from '../../files/growing_file.ts';
import { listLogs } from '../../inputs/logs/lines.ts';
import type { ClusterNode } from '../../members/types.ts';

type Logging = Pick<ClusterNode, 'name' | 'logFile'>;

/** Only the beginning of a longer line is matched. */
const LINE_BYTES_MAX = 4000;
/** What one look reads of a log, so that a flood of lines does not hold up the other faults. */
const READ_BYTES_MAX = 1 << 18;
const NEWLINE = 10;
/** An expression that repeats a group, such as `(\w+ ?)+!`, may take years for one line. */
const REPEATED_GROUP = /\)[*+{]/;
const MATCH_MS_MAX = 2000;
let sandbox: Context | undefined;

interface Followed<Node> {
  readonly node: Node;
  readonly file: string;
  offset: number;
  /** The beginning of a line that is not complete yet. */
  rest: Buffer;
}

export class LogFollower<Node extends Logging> {
  readonly #logs: readonly Followed<Node>[];

  /** A member's logs are its own output, and that of its sidecars. */
  constructor(members: readonly Node[]) {
    const logging = members.filter(({ logFile }) => logFile !== undefined);
    const directory = logging[0] && dirname(logging[0].logFile!);
    const sources = directory === undefined ? [] : listLogs(directory);
    this.#logs = logging.flatMap((node) => {
      const listed = sources.filter(({ member }) => member === node.name).map(({ file }) => join(directory!, file));
      const files = [...new Set([node.logFile!, ...listed])];
      return files.map((file) => ({ node, file, offset: sizeOf(file), rest: Buffer.alloc(0) }));
    });
  }

  /** Reads the lines that have come since the last call, and returns the first that matches. Throws if that takes too long. */
  find(pattern: RegExp): { readonly node: Node; readonly line: string } | undefined {
    for (const log of this.#logs) {
      const line = firstMatch(newLines(log), pattern);
      if (line !== undefined) return { node: log.node, line };
    }
    return undefined;
  }
}

/** Nothing else runs meanwhile, not even a heal or Ctrl-C. The time limit costs a thread, so a plain expression gets none. */
function firstMatch(lines: readonly string[], pattern: RegExp): string | undefined {
  const find = () => lines.find((line) => pattern.test(line));
  if (lines.length === 0 || !REPEATED_GROUP.test(pattern.source)) return find();
  sandbox ??= createContext();
  try {
    return runInContext('find()', Object.assign(sandbox, { find }), { timeout: MATCH_MS_MAX });
  } catch {
    throw new Error(`${pattern} took more than ${MATCH_MS_MAX / 1000} s to match: write it without a repeated group`);
  }
}

function sizeOf(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.size ?? 0;
}

function newLines(log: Followed<unknown>): string[] {
  const size = sizeOf(log.file);
  // Something has cut the log.
  if (size < log.offset) log.offset = 0;
  const piece = size > log.offset && orUndefined(() => readFrom(log.file, log.offset, READ_BYTES_MAX));
  if (!piece) return [];
  log.offset += piece.length;
  const bytes = Buffer.concat([log.rest, piece]);
  const lines: string[] = [];
  let start = 0;
  for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
    lines.push(withoutColors(bytes.toString('utf8', start, Math.min(end, start + LINE_BYTES_MAX))).trimEnd());
    start = end + 1;
  }
  log.rest = bytes.subarray(start, start + LINE_BYTES_MAX);
  return lines;
}
