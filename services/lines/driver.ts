/** A driver for `node.ts` that behaves as those on npm do: it emits 'error' when it loses its server. */
import { EventEmitter, once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { createInterface } from 'node:readline';

export class LinesClient extends EventEmitter {
  readonly #socket: Socket;
  readonly #pending: PromiseWithResolvers<unknown>[] = [];

  private constructor(socket: Socket) {
    super();
    this.#socket = socket;
    createInterface(socket)
      .on('error', () => undefined)
      .on('line', (line) => {
        const { value, error } = JSON.parse(line) as { readonly value?: unknown; readonly error?: string };
        const call = this.#pending.shift()!;
        if (error === undefined) call.resolve(value);
        else call.reject(new Error(error));
      });
    socket.on('close', () => {
      const error = new Error('the connection was lost');
      for (const call of this.#pending.splice(0)) call.reject(error);
      this.emit('error', error);
    });
  }

  static async connect(host: string, port: number): Promise<LinesClient> {
    const socket = connect({ host, port, noDelay: true });
    await once(socket, 'connect');
    return new LinesClient(socket);
  }

  send<Answer>(command: string, ...given: unknown[]): Promise<Answer> {
    const call = Promise.withResolvers<unknown>();
    this.#pending.push(call);
    this.#socket.write(`${JSON.stringify([command, ...given])}\n`);
    return call.promise as Promise<Answer>;
  }
}
