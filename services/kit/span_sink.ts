/**
 * Hands finished spans to the SDK's processors, which export them. Code that runs for one request in a hundred is not in the processor's
 * caches, so a span is only noted when it ends, and all else is done for a whole batch at once. The SDK's own `Tracer` and `Span` are left
 * out: they take twenty times as long, for what a finished span does not need.
 */
import { randomBytes } from 'node:crypto';
import {
  type Attributes,
  createTraceState,
  type HrTime,
  ROOT_CONTEXT,
  type SpanContext,
  SpanKind,
  type SpanStatus,
  SpanStatusCode,
  TraceFlags,
  type Tracer,
  type TraceState,
  trace,
} from '@opentelemetry/api';
import type { tracing } from '@opentelemetry/sdk-node';
import { assert } from '../../basics/assert.ts';
import { byKey } from '../../basics/tallies.ts';

export interface SpanDetails {
  /** The name of the instrumentation scope; `gameday` unless given. */
  readonly scope?: string;
  readonly kind?: SpanKind;
  readonly attributes?: Attributes;
  /** The W3C header of that name. */
  readonly tracestate?: string;
  /** Why the work failed. */
  readonly error?: string;
}

export interface SpanIds {
  readonly traceId: string;
  readonly spanId: string;
  /** Undefined for the root of a trace. */
  readonly parentId: string | undefined;
}

/** What the SDK has made of the `OTEL_*` variables. It shows this only in private fields of a tracer; its version is pinned. */
interface TracerFields {
  readonly _spanProcessor: tracing.SpanProcessor;
  readonly _resource: tracing.ReadableSpan['resource'];
  readonly _sampler: tracing.Sampler;
  readonly _spanLimits: Required<tracing.SpanLimits>;
}

/** What all spans of a process have in common. */
interface Common {
  readonly resource: TracerFields['_resource'];
  readonly limits: TracerFields['_spanLimits'];
  readonly scopeOf: (name: string) => tracing.ReadableSpan['instrumentationScope'];
}

/** `SamplingDecision.RECORD_AND_SAMPLED` of the SDK, which is not loaded unless tracing is on. */
const SAMPLED = 2;
/** Beyond this difference the wall clock has been set since the process started. */
const CLOCK_STEP_MS = 5;
const RANDOM_BYTES = 4096;
/** Of a sampled trace. Nodes use this format between them, whichever propagators `OTEL_PROPAGATORS` names. */
const TRACEPARENT = /^00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f][13579bdf]$/;

/** A span that is over. Times are values of `performance.now()`. */
interface Noted {
  readonly name: string;
  readonly place: SpanIds | string;
  readonly startMs: number;
  readonly endMs: number;
  readonly details: SpanDetails;
}

export interface SinkOptions {
  /** Whether the SDK's sampler decides; otherwise a span follows its parent, and every root is recorded. */
  readonly asksSampler: boolean;
  /** Spans are handed over when so many wait, or when the first has waited so long. */
  readonly batchSize: number;
  readonly delayMs: number;
}

export class SpanSink {
  readonly #processor: tracing.SpanProcessor;
  readonly #sampler: tracing.Sampler | null;
  readonly #common: Common;
  readonly #options: SinkOptions;
  readonly #noted: Noted[] = [];
  #timer: NodeJS.Timeout | undefined;
  #digits = '';
  #digitsUsed = 0;

  /** @param tracer of the SDK, after its start */
  constructor(tracer: Tracer, options: SinkOptions) {
    const { _spanProcessor, _sampler, _resource, _spanLimits } = tracer as Partial<TracerFields>;
    assert(_spanProcessor && _sampler && _resource && _spanLimits, "OpenTelemetry's SDK has no exporter for spans");
    this.#processor = _spanProcessor;
    this.#sampler = options.asksSampler ? _sampler : null;
    this.#common = { resource: _resource, limits: _spanLimits, scopeOf: byKey((name) => ({ name })) };
    this.#options = options;
  }

  /** Random hexadecimal digits: 32 make the id of a trace, 16 that of a span. */
  newId(digits: number): string {
    if (this.#digitsUsed + digits > this.#digits.length) {
      this.#digits = randomBytes(RANDOM_BYTES).toString('hex');
      this.#digitsUsed = 0;
    }
    this.#digitsUsed += digits;
    return this.#digits.slice(this.#digitsUsed - digits, this.#digitsUsed);
  }

  /** Whether a span with this parent is to be recorded. */
  samples(traceId: string, parent: SpanContext | undefined): boolean {
    if (this.#sampler === null) return parent === undefined || (parent.traceFlags & TraceFlags.SAMPLED) !== 0;
    const context = parent === undefined ? ROOT_CONTEXT : trace.setSpanContext(ROOT_CONTEXT, parent);
    return this.#sampler.shouldSample(context, traceId, '', SpanKind.INTERNAL, {}, []).decision === SAMPLED;
  }

  /**
   * Records a span from `startMs`, a value of `performance.now()`, until now.
   * @param place the span's ids, or the `traceparent` of its parent; a span with a malformed one is dropped
   */
  record(name: string, place: SpanIds | string, startMs: number, details: SpanDetails): void {
    const count = this.#noted.push({ name, place, startMs, endMs: performance.now(), details });
    if (count === 1 || count === this.#options.batchSize) this.#plan();
  }

  /** Hands over the spans that wait. */
  flush(): void {
    clearTimeout(this.#timer);
    // The wall clock has only whole milliseconds, which would change the order of spans.
    const stepMs = Date.now() - performance.timeOrigin - performance.now();
    const originMs = performance.timeOrigin + (Math.abs(stepMs) > CLOCK_STEP_MS ? stepMs : 0);
    for (const noted of this.#noted.splice(0)) {
      const ids = typeof noted.place === 'string' ? this.#below(noted.place) : noted.place;
      if (ids !== null) this.#processor.onEnd(new FinishedSpan(this.#common, noted, ids, originMs));
    }
  }

  #plan(): void {
    const { batchSize, delayMs } = this.#options;
    if (this.#noted.length >= batchSize) this.flush();
    else this.#timer = setTimeout(() => this.flush(), delayMs).unref();
  }

  #below(traceparent: string): SpanIds | null {
    if (!TRACEPARENT.test(traceparent)) return null;
    const traceId = traceparent.slice(3, 35);
    const parentId = traceparent.slice(36, 52);
    const isSampled = this.samples(traceId, {
      traceId,
      spanId: parentId,
      traceFlags: TraceFlags.SAMPLED,
      isRemote: true,
    });
    return isSampled ? { traceId, spanId: this.newId(16), parentId } : null;
  }
}

/** A span as the SDK's exporters read it. It is its own context. */
class FinishedSpan implements tracing.ReadableSpan, SpanContext {
  readonly name: string;
  readonly #common: Common;
  readonly #ids: SpanIds;
  readonly #startMs: number;
  readonly #endMs: number;
  readonly #details: SpanDetails;

  /** @param originMs when `performance.now()` was 0, in milliseconds since 1970 */
  constructor(common: Common, { name, startMs, endMs, details }: Noted, ids: SpanIds, originMs: number) {
    this.name = name;
    this.#common = common;
    this.#ids = ids;
    this.#startMs = originMs + startMs;
    this.#endMs = originMs + endMs;
    this.#details = details;
  }

  spanContext(): SpanContext {
    return this;
  }

  get traceId(): string {
    return this.#ids.traceId;
  }

  get spanId(): string {
    return this.#ids.spanId;
  }

  get traceFlags(): number {
    return TraceFlags.SAMPLED;
  }

  get traceState(): TraceState | undefined {
    const { tracestate } = this.#details;
    return tracestate ? createTraceState(tracestate) : undefined;
  }

  get parentSpanContext(): SpanContext | undefined {
    const { traceId, parentId: spanId } = this.#ids;
    return spanId === undefined ? undefined : { traceId, spanId, traceFlags: TraceFlags.SAMPLED, isRemote: true };
  }

  get kind(): SpanKind {
    return this.#details.kind ?? SpanKind.INTERNAL;
  }

  get startTime(): HrTime {
    return hrTime(this.#startMs);
  }

  get endTime(): HrTime {
    return hrTime(this.#endMs);
  }

  get duration(): HrTime {
    return hrTime(this.#endMs - this.#startMs);
  }

  get status(): SpanStatus {
    const { error: message } = this.#details;
    return { code: message === undefined ? SpanStatusCode.UNSET : SpanStatusCode.ERROR, message };
  }

  get attributes(): Attributes {
    const { attributes } = this.#details;
    if (attributes === undefined) return {};
    const { attributeCountLimit, attributeValueLengthLimit } = this.#common.limits;
    const kept: Attributes = {};
    for (const name of Object.keys(attributes).slice(0, attributeCountLimit)) {
      const value = attributes[name];
      const isCut = typeof value === 'string' && attributeValueLengthLimit > 0;
      kept[name] = isCut ? value.slice(0, attributeValueLengthLimit) : value;
    }
    return kept;
  }

  get droppedAttributesCount(): number {
    const { attributes } = this.#details;
    if (attributes === undefined) return 0;
    return Math.max(0, Object.keys(attributes).length - this.#common.limits.attributeCountLimit);
  }

  get resource(): Common['resource'] {
    return this.#common.resource;
  }

  get instrumentationScope(): tracing.ReadableSpan['instrumentationScope'] {
    return this.#common.scopeOf(this.#details.scope ?? 'gameday');
  }

  get ended(): boolean {
    return true;
  }

  get events(): [] {
    return [];
  }

  get links(): [] {
    return [];
  }

  get droppedEventsCount(): number {
    return 0;
  }

  get droppedLinksCount(): number {
    return 0;
  }
}

function hrTime(ms: number): HrTime {
  const seconds = Math.floor(ms / 1000);
  return [seconds, Math.floor((ms - seconds * 1000) * 1e6)];
}
