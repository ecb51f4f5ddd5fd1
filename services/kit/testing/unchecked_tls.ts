import { connect } from 'node:tls';

/**
 * Runs something with `NODE_TLS_REJECT_UNAUTHORIZED=0`, which lets TLS accept any certificate unless the code says otherwise. Jest gives
 * tests a copy of the environment, while Node's own functions read the real one.
 */
export async function withUncheckedTls<T>(run: () => Promise<T>): Promise<T> {
  const { env } = connect.constructor('return process')() as NodeJS.Process;
  const before = env.NODE_TLS_REJECT_UNAUTHORIZED;
  env.NODE_TLS_REJECT_UNAUTHORIZED = '0';
  try {
    return await run();
  } finally {
    if (before === undefined) delete env.NODE_TLS_REJECT_UNAUTHORIZED;
    else env.NODE_TLS_REJECT_UNAUTHORIZED = before;
  }
}
