import { errors } from '@nats-io/transport-node';
import { messageOf } from '../../../basics/message_of.ts';

/** Why the stream cannot be used. `isFinal`: waiting does not help. */
export class StreamError extends Error {
  override name = 'StreamError';
  readonly code = 'STREAM';
  readonly isFinal: boolean;

  constructor(message: string, isFinal: boolean, cause?: unknown) {
    super(message, { cause });
    this.isFinal = isFinal;
  }
}

/** Says what is wrong with NATS, and what to do about it. */
export function explain(error: unknown, servers: readonly string[], user: string | undefined): StreamError {
  if (error instanceof StreamError) return error;
  const where = `NATS at ${servers.join(', ')}`;
  if (isAuthorization(error)) {
    const who =
      user === undefined
        ? 'a client without a user: set --nats-user and $NATS_PASSWORD'
        : `user "${user}" with this password`;
    return new StreamError(`${where} refuses ${who}`, true, error);
  }
  if (isWithoutResponders(error))
    return new StreamError(
      `no server with JetStream can be reached through ${where}: start it, or enable JetStream with \`nats-server --jetstream\``,
      false,
      error,
    );
  if (/jetstream not enabled/i.test(messageOf(error)))
    return new StreamError(
      `${where} has no JetStream for this account: enable it in the server's configuration`,
      true,
      error,
    );
  return new StreamError(`${where} cannot be used: ${messageOf(error) || 'no answer'}`, false, error);
}

function isAuthorization(error: unknown): boolean {
  const { AuthorizationError, UserAuthenticationExpiredError } = errors;
  return error instanceof AuthorizationError || error instanceof UserAuthenticationExpiredError;
}

/** Whether no server has received the request. One with JetStream may be down behind the connected one. */
function isWithoutResponders(error: unknown): boolean {
  const { cause } = error as Error;
  return cause instanceof errors.RequestError && cause.isNoResponders();
}
