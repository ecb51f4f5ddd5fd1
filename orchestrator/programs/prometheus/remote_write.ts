/** Remote write 1.0: protobuf, snappy block format. https://prometheus.io/docs/specs/prw/remote_write_spec/ */
import protobuf from 'protobufjs';
import { compress, uncompress } from 'snappyjs';
import type { ExponentialHistogram } from './histogram.ts';

/** One sample to write; `stale` marks the end of the series. Times are epoch milliseconds. */
export type WrittenSample =
  | { readonly timeMs: number; readonly value: number }
  | { readonly timeMs: number; readonly histogram: ExponentialHistogram }
  | { readonly timeMs: number; readonly stale: 'float' | 'histogram' };

export interface WrittenSeries {
  readonly labels: Readonly<Record<string, string>>;
  /** The samples in time order. */
  readonly samples: readonly WrittenSample[];
}

/**
 * Fields and numbers of Prometheus' prompb/types.proto. Two fields that are `double` there are `fixed64` here, which is
 * the same on the wire: a stale marker is a NaN with a certain payload, and JavaScript does not promise to keep the
 * payload of a NaN.
 */
const { WriteRequest } = protobuf.Root.fromJSON({
  nested: {
    Label: { fields: { name: { type: 'string', id: 1 }, value: { type: 'string', id: 2 } } },
    Sample: { fields: { value: { type: 'fixed64', id: 1 }, timestamp: { type: 'int64', id: 2 } } },
    BucketSpan: { fields: { offset: { type: 'sint32', id: 1 }, length: { type: 'uint32', id: 2 } } },
    Histogram: {
      fields: {
        countFloat: { type: 'double', id: 2 },
        sum: { type: 'fixed64', id: 3 },
        schema: { type: 'sint32', id: 4 },
        zeroThreshold: { type: 'double', id: 5 },
        zeroCountFloat: { type: 'double', id: 7 },
        negativeSpans: { rule: 'repeated', type: 'BucketSpan', id: 8 },
        negativeCounts: { rule: 'repeated', type: 'double', id: 10 },
        positiveSpans: { rule: 'repeated', type: 'BucketSpan', id: 11 },
        positiveCounts: { rule: 'repeated', type: 'double', id: 13 },
        timestamp: { type: 'int64', id: 15 },
      },
    },
    TimeSeries: {
      fields: {
        labels: { rule: 'repeated', type: 'Label', id: 1 },
        samples: { rule: 'repeated', type: 'Sample', id: 2 },
        histograms: { rule: 'repeated', type: 'Histogram', id: 4 },
      },
    },
    WriteRequest: { fields: { timeseries: { rule: 'repeated', type: 'TimeSeries', id: 1 } } },
  },
}).nested as { readonly WriteRequest: protobuf.Type };

interface Bits {
  readonly low: number;
  readonly high: number;
  readonly unsigned: boolean;
}

/** value.StaleNaN of Prometheus: 0x7ff0000000000002. */
const STALE: Bits = { low: 2, high: 0x7ff00000, unsigned: true };
/** value.NormalNaN: 0x7ff8000000000001. */
const NOT_A_NUMBER: Bits = { low: 1, high: 0x7ff80000, unsigned: true };

/**
 * Returns the bits of a double.
 * @param view a scratch buffer of eight bytes
 */
function toBits(value: number, view: DataView): Bits {
  if (Number.isNaN(value)) return NOT_A_NUMBER;
  view.setFloat64(0, value);
  return { high: view.getUint32(0), low: view.getUint32(4), unsigned: true };
}

/** Encodes the series as the body of one request. */
export function encodeWriteRequest(series: readonly WrittenSeries[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(8));
  const timeseries = series.map(({ labels, samples }) => ({
    // The receiver requires labels in the order of their names, compared as bytes.
    labels: Object.entries(labels)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, value]) => ({ name, value })),
    samples: samples.map((sample) => floatSample(sample, view)).filter((sample) => sample !== null),
    histograms: samples.map((sample) => histogramSample(sample, view)).filter((sample) => sample !== null),
  }));
  return compress(WriteRequest.encode({ timeseries }).finish());
}

/** The tags of the fields `timeseries`, `labels` and `value`, each of which is inside the one before. */
const PATH_TO_LABEL_VALUE = [1, 1, 2].map((id) => (id << 3) | 2);
/** The tag of a label's `name`, which Prometheus writes before the value. */
const LABEL_NAME = (1 << 3) | 2;

/** Returns the request with each label value masked. A mask is as long as its secret, so all other bytes stay as they are. */
export function withMaskedLabels(body: Uint8Array, maskOf: (name: string, value: string) => string): Uint8Array {
  const plain = Buffer.from(uncompress(body));
  const reader = protobuf.Reader.create(plain);
  let isChanged = false;
  let name = '';
  const visit = (end: number, depth: number): void => {
    if (depth === PATH_TO_LABEL_VALUE.length) {
      const value = plain.toString('utf8', reader.pos, end);
      const masked = maskOf(name, value);
      if (masked !== value) isChanged = plain.subarray(reader.pos, end).fill('X').write(masked) > 0;
      reader.pos = end;
    }
    while (reader.pos < end) {
      const tag = reader.uint32();
      if (tag === PATH_TO_LABEL_VALUE[depth]) visit(reader.uint32() + reader.pos, depth + 1);
      else if (depth === 2 && tag === LABEL_NAME) name = reader.string();
      else reader.skipType(tag & 7);
    }
  };
  visit(plain.length, 0);
  return isChanged ? compress(plain) : body;
}

function floatSample(sample: WrittenSample, view: DataView): { value: Bits; timestamp: number } | null {
  if ('value' in sample) return { value: toBits(sample.value, view), timestamp: sample.timeMs };
  if ('stale' in sample && sample.stale === 'float') return { value: STALE, timestamp: sample.timeMs };
  return null;
}

function histogramSample(sample: WrittenSample, view: DataView): object | null {
  if ('histogram' in sample) {
    const { count, zeroCount, sum, ...rest } = sample.histogram;
    return { ...rest, countFloat: count, zeroCountFloat: zeroCount, sum: toBits(sum, view), timestamp: sample.timeMs };
  }
  // A histogram carries the stale marker in its sum.
  if ('stale' in sample && sample.stale === 'histogram')
    return { countFloat: 0, zeroCountFloat: 0, sum: STALE, schema: 0, timestamp: sample.timeMs };
  return null;
}
