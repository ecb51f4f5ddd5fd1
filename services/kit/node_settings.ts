import type { Setting } from './configuration.ts';
import { LOG_LEVELS } from './logger.ts';

/** The setting for the `requestsMax` of `createApp`. Every node has the settings of this file in its `ConfigurationSchema`. */
export const REQUESTS_MAX = {
  type: 'integer',
  minimum: 1,
  default: 2_000,
  placeholder: 'N',
  description: 'Maximum number of concurrent requests; any more are refused with OVERLOADED',
} as const satisfies Setting;

export const PORT = {
  type: 'integer',
  minimum: 1,
  maximum: 65_535,
  placeholder: 'PORT',
  description: 'Port for clients',
} as const satisfies Setting;

export const TRACE_SETTINGS = {
  otlpEndpoint: {
    type: 'string',
    minLength: 1,
    environment: ['OTEL_EXPORTER_OTLP_ENDPOINT'],
    placeholder: 'URL',
    description: 'OTLP/HTTP endpoint for traces (default: no traces)',
  },
  traceRatio: {
    type: 'number',
    minimum: 0,
    maximum: 1,
    default: 0.05,
    environment: ['OTEL_TRACES_SAMPLER_ARG'],
    // With other samplers the variable holds a list, such as `endpoint=http://localhost:14250,pollingIntervalMs=5000`.
    isStandardVariable: true,
    placeholder: 'R',
    description: 'Share of requests to trace, from 0 to 1; requests that already have a trace are always traced',
  },
} as const satisfies Readonly<Record<string, Setting>>;

/** The settings that `program.ts` needs. */
export const PROGRAM_SETTINGS = {
  host: {
    type: 'string',
    minLength: 1,
    default: '127.0.0.1',
    placeholder: 'HOST',
    description: 'Address to listen on',
  },
  logLevel: {
    type: 'string',
    enum: LOG_LEVELS,
    default: 'info',
    environment: ['LOG_LEVEL'],
    placeholder: 'LEVEL',
    description: 'Log level',
  },
  shutdownSeconds: {
    type: 'number',
    minimum: 0.1,
    maximum: 300,
    default: 5,
    placeholder: 'S',
    description: 'Maximum time for a clean shutdown',
  },
} as const satisfies Readonly<Record<string, Setting>>;

/** The settings that `admin_routes.ts` needs. */
export const FAULT_SETTINGS = {
  faults: { type: 'boolean', default: false, description: 'Enable the admin endpoint /_gameday/faults' },
  adminToken: {
    type: 'string',
    minLength: 16,
    secret: true,
    environment: ['GAMEDAY_ADMIN_TOKEN'],
    placeholder: 'TOKEN',
    description: 'Token for the admin endpoints; use the variable, since anyone can see flags with `ps`',
  },
} as const satisfies Readonly<Record<string, Setting>>;
