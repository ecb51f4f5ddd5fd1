/**
 * Hands finished spans to the SDK's processors, which batch and export them. The SDK's own `Tracer` and `Span` take 20 to 50 times as
 * long, for what a finished span does not need. What only an export reads is computed then, for a whole batch at once.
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
import { assert } from './assert.ts';
import { byKey } from './tallies.ts';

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

export class SpanSink {
  readonly #processor: tracing.SpanProcessor;
  readonly #sampler: tracing.Sampler | null;
  readonly #common: Common;
  readonly #originMs = performance.timeOrigin;
  #digits = '';
  #digitsUsed = 0;

  /**
   * @param tracer of the SDK, after its start
   * @param asksSampler whether the SDK's sampler decides; otherwise a span follows its parent, and every root is recorded
   */
  constructor(tracer: Tracer, asksSampler: boolean) {
    const { _spanProcessor, _sampler, _resource, _spanLimits } = tracer as Partial<TracerFields>;
    assert(_spanProcessor && _sampler && _resource && _spanLimits, "OpenTelemetry's SDK has no exporter for spans");
    this.#processor = _spanProcessor;
    this.#sampler = asksSampler ? _sampler : null;
    this.#common = { resource: _resource, limits: _spanLimits, scopeOf: byKey((name) => ({ name })) };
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

  /** Records a span from `startMs`, a value of `performance.now()`, until now. */
  record(name: string, ids: SpanIds, startMs: number, details: SpanDetails): void {
    const endMs = performance.now();
    // The wall clock has only whole milliseconds, which would change the order of spans.
    const stepMs = Date.now() - this.#originMs - endMs;
    const originMs = this.#originMs + (Math.abs(stepMs) > CLOCK_STEP_MS ? stepMs : 0);
    this.#processor.onEnd(new FinishedSpan(this.#common, name, ids, originMs + startMs, originMs + endMs, details));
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

  /** Times are milliseconds since 1970. */
  constructor(common: Common, name: string, ids: SpanIds, startMs: number, endMs: number, details: SpanDetails) {
    this.name = name;
    this.#common = common;
    this.#ids = ids;
    this.#startMs = startMs;
    this.#endMs = endMs;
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
