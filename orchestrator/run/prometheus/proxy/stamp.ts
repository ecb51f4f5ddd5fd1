/** Writes a time into each sample of a metrics page, in the three formats that Prometheus reads. */
import { gunzipSync } from 'node:zlib';
import type { Page } from './exchange.ts';

/** A sample up to its value, then its own timestamp if it has one. An exemplar may follow. */
const SAMPLE =
  /^([ \t]*(?=[^#\s])[^{\s]*[ \t]*(?:\{(?:"(?:[^"\\\n]|\\[^\n])*"|[^"}\n])*\})?[ \t]*[^ \t\n]+)([ \t]+[^#\s]+)?/;

/** The keys of `MetricFamily.metric` and `Metric.timestamp_ms` in Prometheus' metrics.proto. */
const METRIC = (4 << 3) | 2;
const TIMESTAMP = 6 << 3;

/** Returns the page, uncompressed. A sample that has a timestamp keeps it. */
export function stamped({ headers, body }: Page, timeMs: number): Buffer {
  const plain = headers['content-encoding'] === 'gzip' ? gunzipSync(body) : body;
  const type = headers['content-type'] ?? '';
  if (type.includes('protobuf')) return stampedFamilies(plain, timeMs);
  // OpenMetrics has seconds, which Prometheus multiplies and rounds down.
  const time = type.includes('openmetrics') ? (timeMs + 0.5) / 1000 : timeMs;
  const lines = plain.toString('latin1').split('\n');
  const timed = lines.map((line) => line.replace(SAMPLE, (all, sample, own) => (own ? all : `${sample} ${time}`)));
  return Buffer.from(timed.join('\n'), 'latin1');
}

/** Puts the time before each metric's own fields. In protobuf the last value of a field wins, so a metric's own time is kept. */
function stampedFamilies(page: Buffer, timeMs: number): Buffer {
  const time = Buffer.from([TIMESTAMP, ...varint(timeMs)]);
  const parts: Buffer[] = [];
  for (const families = new Reader(page); families.hasMore;) {
    const fields: Buffer[] = [];
    for (const family = new Reader(families.delimited()); family.hasMore;) {
      const key = family.varint();
      // The fields of a family are numbers or have a length.
      const value =
        key % 8 === 0
          ? Buffer.from(varint(family.varint()))
          : delimited(key === METRIC ? [time, family.delimited()] : [family.delimited()]);
      fields.push(Buffer.from(varint(key)), value);
    }
    parts.push(delimited(fields));
  }
  return Buffer.concat(parts);
}

function varint(value: number): number[] {
  return value < 128 ? [value] : [128 + (value % 128), ...varint(Math.floor(value / 128))];
}

function delimited(parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(varint(content.length)), content]);
}

class Reader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get hasMore(): boolean {
    return this.#at < this.#bytes.length;
  }

  varint(): number {
    const byte = this.#bytes.readUInt8(this.#at++);
    return byte < 128 ? byte : byte - 128 + 128 * this.varint();
  }

  delimited(): Buffer {
    const length = this.varint();
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }
}
