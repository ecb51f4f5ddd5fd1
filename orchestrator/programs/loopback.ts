/** Protects a server on loopback from foreign web pages, which could otherwise reach it through the user's browser. */
import type { IncomingHttpHeaders } from 'node:http';

const LOOPBACK = /^(127\.0\.0\.1|localhost)(:\d+)?$/;

/** Returns why a request is refused, or undefined if it comes from this machine's own programs and pages. */
export function refusalOf({ host = '', origin }: IncomingHttpHeaders): { status: number; message: string } | undefined {
  // A page can make its own name resolve to 127.0.0.1. The browser then still sends that name.
  if (!LOOPBACK.test(host)) return { status: 421, message: `this server is 127.0.0.1, not ${host}` };
  if (origin !== undefined && !LOOPBACK.test(origin.replace(/^http:\/\//, '')))
    return { status: 403, message: `this server does not answer pages of ${origin}` };
  return undefined;
}
