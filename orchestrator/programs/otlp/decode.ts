/**
 * Reads the body of an OTLP/HTTP export of traces, as JSON or protobuf. Attributes of spans are not kept: they may hold
 * users' data.
 */
import protobuf from 'protobufjs';
import type { TraceSpan } from '../../model/traces.ts';

/** The fields of opentelemetry/proto/trace/v1/trace.proto that are read. */
const EXPORT = protobuf
  .parse(`syntax = "proto3";
    message Export { repeated ResourceSpans resource_spans = 1; }
    message ResourceSpans { Resource resource = 1; repeated ScopeSpans scope_spans = 2; }
    message Resource { repeated KeyValue attributes = 1; }
    message KeyValue { string key = 1; AnyValue value = 2; }
    message AnyValue { string string_value = 1; }
    message ScopeSpans { repeated Span spans = 2; }
    message Span {
      bytes trace_id = 1; bytes span_id = 2; bytes parent_span_id = 4; string name = 5;
      fixed64 start_time_unix_nano = 7; fixed64 end_time_unix_nano = 8; Status status = 15;
    }
    message Status { string message = 2; int32 code = 3; }`)
  .root.lookupType('Export');

/** An id is hexadecimal text in JSON, and bytes in protobuf. */
type Id = string | Buffer;

interface ResourceSpans {
  readonly resource?: { readonly attributes?: readonly { key: string; value?: { stringValue?: string } }[] };
  readonly scopeSpans?: readonly { readonly spans?: readonly OtlpSpan[] }[];
}

interface OtlpSpan {
  readonly traceId: Id;
  readonly spanId: Id;
  readonly parentSpanId?: Id;
  readonly name?: string;
  readonly startTimeUnixNano: string | number;
  readonly endTimeUnixNano: string | number;
  readonly status?: { readonly code?: number; readonly message?: string };
}

const STATUS_ERROR = 2;
const TEXT_MAX = 80;

/** Decodes the spans of an export. Throws if the body is not a valid export. */
export function readExport(body: Buffer, format: 'json' | 'protobuf'): TraceSpan[] {
  const { resourceSpans = [] }: { resourceSpans?: readonly ResourceSpans[] } =
    format === 'json' ? JSON.parse(body.toString()) : EXPORT.toObject(EXPORT.decode(body), { longs: String });
  return resourceSpans.flatMap(({ resource, scopeSpans = [] }) => {
    const source = printable(sourceName(resource));
    return scopeSpans
      .flatMap(({ spans = [] }) => spans.map((span) => toTraceSpan(span, source)))
      .filter(({ from, to }) => from > 0 && to >= from && Number.isFinite(to));
  });
}

function toTraceSpan(span: OtlpSpan, source: string): TraceSpan {
  const hex = (id: Id) => printable(typeof id === 'string' ? id.toLowerCase() : id.toString('hex'));
  const milliseconds = (nanoseconds: string | number) => Math.round(Number(nanoseconds) / 1000) / 1000;
  return {
    trace: hex(span.traceId),
    id: hex(span.spanId),
    parent: hex(span.parentSpanId ?? '') || undefined,
    name: printable(span.name ?? ''),
    source,
    from: milliseconds(span.startTimeUnixNano),
    to: milliseconds(span.endTimeUnixNano),
    error: span.status?.code === STATUS_ERROR ? printable(span.status.message || 'error') : undefined,
  };
}

function sourceName(resource: ResourceSpans['resource']): string {
  const attribute = (name: string) => resource?.attributes?.find(({ key }) => key === name)?.value?.stringValue;
  const instance = attribute('service.instance.id');
  if (instance === undefined) return attribute('service.name') ?? 'unknown';
  return /^\d+$/.test(instance) ? `node ${instance}` : instance;
}

/** Shortens a text and replaces its control characters, since it is printed in a terminal. */
function printable(text: string): string {
  return text.slice(0, TEXT_MAX).replaceAll(/\p{Cc}/gu, ' ');
}
