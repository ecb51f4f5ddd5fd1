/**
 * Reads the body of an OTLP/HTTP export of traces, as JSON or protobuf. Attributes of spans may hold users' data, so
 * they only tell whether a span is a probe or has failed, and are not kept.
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
    message AnyValue { string string_value = 1; int64 int_value = 3; }
    message ScopeSpans { repeated Span spans = 2; }
    message Span {
      bytes trace_id = 1; bytes span_id = 2; bytes parent_span_id = 4; string name = 5; int32 kind = 6;
      fixed64 start_time_unix_nano = 7; fixed64 end_time_unix_nano = 8; repeated KeyValue attributes = 9; Status status = 15;
    }
    message Status { string message = 2; int32 code = 3; }`)
  .root.lookupType('Export');

type Attributes = readonly { key: string; value?: { stringValue?: unknown; intValue?: unknown } }[];

interface ResourceSpans {
  readonly resource?: { readonly attributes?: Attributes };
  readonly scopeSpans?: readonly { readonly spans?: readonly OtlpSpan[] }[];
}

/** Some writers of JSON give an id in base64, the value of an enum by its name, and null for a field that is not set. */
interface OtlpSpan {
  readonly traceId?: unknown;
  readonly spanId?: unknown;
  readonly parentSpanId?: unknown;
  readonly name?: unknown;
  readonly kind?: number | string;
  readonly startTimeUnixNano: string | number;
  readonly endTimeUnixNano: string | number;
  readonly attributes?: Attributes;
  readonly status?: { readonly code?: number | string; readonly message?: unknown };
}

/** Long enough that a secret is still whole when the judge masks it. The judge shortens the texts that it shows. */
const TEXT_MAX = 500;
/** The latest time that fits into 64 bits of nanoseconds. */
const TIME_MS_MAX = 2 ** 64 / 1e6;

/** The attributes that may hold the path of a request, in the stable conventions and in the older ones. */
const PATHS = ['url.path', 'http.target', 'url.full', 'http.url'];
const PROBE_PATH =
  /^(\w+:\/\/[^/]*|\w+ )?(\/(api|v\d+|actuator|internal|q|-))*\/_*(health(z|y|[-_]?check)?(\/\w+)?|(live|ready)z?|liveness|readiness|ping|metrics|prometheus)\/?(\?|$)|grpc\.health\./i;
const PROBE_AGENT = /^(Prometheus|kube-probe)\//;

/** Decodes the spans of an export, without those that lack an id or a time. Throws if the body is not a valid export. */
export function readExport(body: Buffer, format: 'json' | 'protobuf'): TraceSpan[] {
  const { resourceSpans }: { resourceSpans?: readonly ResourceSpans[] } =
    format === 'json' ? JSON.parse(body.toString()) : EXPORT.toObject(EXPORT.decode(body), { longs: String });
  return (resourceSpans ?? []).flatMap(({ resource, scopeSpans }) => {
    const source = sourceName(resource?.attributes);
    return (scopeSpans ?? [])
      .flatMap(({ spans }) => (spans ?? []).map((span) => toTraceSpan(span, source)))
      .filter(({ trace, id, from, to }) => trace !== '' && id !== '' && from > 0 && to >= from && to < TIME_MS_MAX);
  });
}

function toTraceSpan(span: OtlpSpan, source: string): TraceSpan {
  const { attributes, kind, status } = span;
  const milliseconds = (nanoseconds: string | number) => Math.round(Number(nanoseconds) / 1000) / 1000;
  const name = printable(span.name);
  const isServer = kind === 2 || kind === 'SPAN_KIND_SERVER';
  const isProbe =
    PROBE_PATH.test(attribute(attributes, ...PATHS) || name) ||
    PROBE_AGENT.test(attribute(attributes, 'user_agent.original', 'http.user_agent'));
  const code = attribute(attributes, 'http.response.status_code', 'http.status_code');
  const hasFailed = status?.code === 2 || status?.code === 'STATUS_CODE_ERROR' || (isServer && /^5\d\d$/.test(code));
  return {
    trace: hex(span.traceId),
    id: hex(span.spanId),
    parent: hex(span.parentSpanId) || undefined,
    name,
    source,
    from: milliseconds(span.startTimeUnixNano),
    to: milliseconds(span.endTimeUnixNano),
    error: hasFailed ? printable(status?.message) || (/^[45]\d\d$/.test(code) ? `HTTP ${code}` : 'error') : undefined,
    kind: isProbe ? 'probe' : isServer ? 'request' : undefined,
  };
}

/** Returns an id in hexadecimal digits. It is empty if the id is absent or all zeros. */
function hex(id: unknown): string {
  const bytes = typeof id === 'string' ? Buffer.from(id, /^[\da-f]*$/i.test(id) ? 'hex' : 'base64') : id;
  return Buffer.isBuffer(bytes) && bytes.some(Boolean) ? bytes.toString('hex', 0, 16) : '';
}

/** Returns the value of the first of the attributes that is set, or an empty text. */
function attribute(attributes: Attributes | undefined, ...names: string[]): string {
  const [value] = names.flatMap((name) => attributes?.find(({ key }) => key === name)?.value ?? []);
  return printable(value?.stringValue ?? value?.intValue);
}

/** The id of an instance is mostly random. A small number is that of a node. */
function sourceName(attributes: Attributes | undefined): string {
  const instance = attribute(attributes, 'service.instance.id');
  if (/^\d{1,3}$/.test(instance)) return `node ${instance}`;
  return attribute(attributes, 'service.name') || instance || 'unknown';
}

/** Shortens a text, and replaces the characters that control a terminal or the direction of writing. */
function printable(text: unknown): string {
  if (typeof text !== 'string' && typeof text !== 'number') return '';
  return `${text}`.slice(0, TEXT_MAX).replaceAll(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, ' ');
}
