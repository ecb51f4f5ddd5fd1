/** Writes series into a Prometheus by remote write. */
import type { PromApi } from './api.ts';
import type { WrittenSeries } from './remote_write.ts';

const SAMPLES_PER_REQUEST = 20_000;

/** Writes samples of any age, in requests small enough for Prometheus. */
export async function store(series: readonly WrittenSeries[], api: PromApi): Promise<void> {
  const { encodeWriteRequest } = await import('./remote_write.ts');
  for (const batch of batches(series)) await api.write(encodeWriteRequest(batch));
}

function* batches(series: readonly WrittenSeries[]): Generator<WrittenSeries[]> {
  let batch: WrittenSeries[] = [];
  let size = 0;
  for (const { labels, samples } of series) {
    for (let start = 0; start < samples.length; start += SAMPLES_PER_REQUEST) {
      const part = samples.slice(start, start + SAMPLES_PER_REQUEST);
      batch.push({ labels, samples: part });
      size += part.length;
      if (size < SAMPLES_PER_REQUEST) continue;
      yield batch;
      batch = [];
      size = 0;
    }
  }
  if (batch.length > 0) yield batch;
}
