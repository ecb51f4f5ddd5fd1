/** Says in words why a request failed. https://grafana.com/docs/k6/latest/javascript-api/error-codes/ */
import { STATUS_CODES } from 'node:http';
import type { Protocol } from '../../model/requests/batch.ts';
import { shown } from '../../model/requests/names.ts';
import type { Tags } from '../../model/traffic.ts';

const K6_ERRORS: Readonly<Record<number, string>> = {
  1020: 'invalid URL',
  1050: 'request timed out',
  1101: 'host not found',
  1110: 'address blocked',
  1111: 'host name blocked',
  1201: 'broken pipe',
  1210: 'could not connect',
  1211: 'connect timed out',
  1212: 'connection refused',
  1213: 'could not connect',
  1220: 'connection reset',
  1310: 'certificate from an unknown authority',
  1311: 'certificate for another host',
  1701: 'response could not be decompressed',
};

/** The other codes, by their hundreds. */
const K6_FAMILIES: Readonly<Record<number, string>> = {
  11: 'DNS error',
  12: 'TCP error',
  13: 'TLS error',
  16: 'HTTP/2 error',
};

const GRPC_STATUSES = [
  'OK',
  'CANCELLED',
  'UNKNOWN',
  'INVALID_ARGUMENT',
  'DEADLINE_EXCEEDED',
  'NOT_FOUND',
  'ALREADY_EXISTS',
  'PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED',
  'FAILED_PRECONDITION',
  'ABORTED',
  'OUT_OF_RANGE',
  'UNIMPLEMENTED',
  'INTERNAL',
  'UNAVAILABLE',
  'DATA_LOSS',
  'UNAUTHENTICATED',
];

export function errorName(protocol: Protocol, { status = '0', error_code: code, error }: Tags): string {
  const number = Number(status);
  if (protocol === 'grpc') return `gRPC ${GRPC_STATUSES[number] ?? `status ${number}`}`;
  if (number !== 0) {
    const text = `${number} ${STATUS_CODES[number] ?? ''}`.trim();
    return number < 400 ? `unexpected ${text}` : text;
  }
  if (code === undefined) return 'no response';
  const words = K6_ERRORS[Number(code)] ?? K6_FAMILIES[Math.floor(Number(code) / 100)] ?? causeOf(error);
  return `${words} (k6 error ${Number(code)})`;
}

/** Go's errors end with their cause. What comes before it has ports and URLs, which differ from request to request. */
function causeOf(message = 'no response'): string {
  return message.endsWith('EOF') ? 'connection closed by the server' : shown(message.split(': ').at(-1)!);
}
