import { type Endpoint, parseEndpoint } from '../../programs/prometheus/endpoint.ts';

/** Returns the endpoint of `--remote-write`, with its credentials from the environment. */
export function remoteWriteOf({ remoteWrite }: { readonly remoteWrite?: string }): Endpoint | undefined {
  if (remoteWrite === undefined) return undefined;
  return parseEndpoint(remoteWrite, '--remote-write', 'GAMEDAY_REMOTE_WRITE', process.env);
}
