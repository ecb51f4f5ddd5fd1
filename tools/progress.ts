import { CLEAR_LINE, createColors, type OutputStream, TextStream } from '../basics/text_stream.ts';

/** The progress of obtaining one distribution, for display to the user. */
export interface ToolProgress {
  /** `k6`, `prometheus + promtool`. */
  readonly label: string;
  readonly step: 'waiting' | 'downloading' | 'explaining' | 'building' | 'installing' | 'ready' | 'failed';
  /** One phrase: the file and its size, why it is built, the packages compiled, where it was found. */
  readonly detail: string;
  /** Only while downloading. `totalBytes` when the server tells. */
  readonly bytes?: number;
  readonly totalBytes?: number;
}

export interface ProgressRenderer {
  readonly onProgress: (line: ToolProgress) => void;
  /** Clears the live line. */
  end(): void;
}

/** The shortest time between two plain lines of the same step. */
const PLAIN_INTERVAL_MS = 15_000;
const LIVE_INTERVAL_MS = 100;

/** Shows progress: on a terminal one live line in colour, otherwise plain lines, one a step and one every 15 seconds. */
export function createProgressRenderer(output: OutputStream, now: () => number = Date.now): ProgressRenderer {
  const stream = TextStream.of(output);
  return stream.isTTY ? liveLine(stream, now) : plainLines(stream, now);
}

function plainLines(stream: TextStream, now: () => number): ProgressRenderer {
  const shown = new Map<string, { step: string; at: number }>();
  return {
    onProgress(line) {
      const last = shown.get(line.label);
      if (last?.step === line.step && now() - last.at < PLAIN_INTERVAL_MS) return;
      shown.set(line.label, { step: line.step, at: now() });
      stream.write(`${describeProgress(line)}\n`);
    },
    end() {},
  };
}

function liveLine(stream: TextStream, now: () => number): ProgressRenderer {
  const active = new Map<string, ToolProgress>();
  let drawn = 0;
  const { cyan, green, red, yellow } = createColors(!process.env.NO_COLOR && process.env.TERM !== 'dumb');
  const draw = () => {
    drawn = now();
    const text = [...active.values()].map(describeProgress).join(' · ');
    stream.write(CLEAR_LINE + cyan(text.slice(0, (stream.columns ?? 80) - 1)));
  };
  return {
    onProgress(line) {
      const mark = { ready: green('✓'), failed: red('✗'), explaining: yellow('!') }[line.step as string];
      if (mark) {
        active.delete(line.label);
        stream.write(`${CLEAR_LINE}${mark} ${describeProgress(line)}\n`);
        if (active.size > 0) draw();
        return;
      }
      const isNew = active.get(line.label)?.step !== line.step;
      active.set(line.label, line);
      if (isNew || now() - drawn >= LIVE_INTERVAL_MS) draw();
    },
    end: () => stream.write(CLEAR_LINE),
  };
}

/** Describes a step: `k6: downloading k6-v1.2.3-linux-amd64.tar.gz, 12.3 of 45.6 MB (27 %)`. */
export function describeProgress({ label, step, detail, bytes, totalBytes }: ToolProgress): string {
  if (step === 'ready') return detail;
  if (step === 'explaining') return `${label}: ${detail}`;
  const size =
    bytes === undefined
      ? ''
      : totalBytes
        ? `, ${megabytes(bytes)} of ${megabytes(totalBytes)} MB (${Math.floor((100 * bytes) / totalBytes)} %)`
        : `, ${megabytes(bytes)} MB`;
  return `${label}: ${step}${detail ? ` ${detail}` : ''}${size}`;
}

function megabytes(bytes: number): string {
  return (bytes / 1e6).toFixed(1);
}
