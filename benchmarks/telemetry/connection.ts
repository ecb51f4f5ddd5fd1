/** A client's connection to a node, with one request under way. It does little, so that the nodes get most of the processors. */
import { connect, type Socket } from 'node:net';

export class Connection {
  readonly #socket: Socket;
  #received = '';
  #answered: (error?: Error) => void = () => {};

  constructor(url: string) {
    const { hostname: host, port } = new URL(url);
    const buffer = Buffer.alloc(65_536);
    const callback = (bytes: number) => this.#receive(buffer.toString('latin1', 0, bytes));
    this.#socket = connect({ host, port: Number(port), noDelay: true, onread: { buffer, callback } });
    this.#socket.on('error', (error) => this.#answered(error));
    this.#socket.on('end', () => this.#answered(new Error(`${url} closed a connection`)));
  }

  /** Calls `answered` when the whole response is there; with an error unless its status is 2xx. @param body JSON, in ASCII */
  ask(method: string, path: string, body: string, answered: (error?: Error) => void): void {
    this.#answered = answered;
    const headers = body === '' ? '' : `Content-Type: application/json\r\nContent-Length: ${body.length}\r\n`;
    this.#socket.write(`${method} ${path} HTTP/1.1\r\nHost: localhost\r\n${headers}\r\n${body}`, 'latin1');
  }

  close(): void {
    this.#socket.destroy();
  }

  #receive(text: string): true {
    const response = this.#received + text;
    const bodyAt = response.indexOf('\r\n\r\n') + 4;
    const length = Number(/\r\ncontent-length: (\d+)\r\n/i.exec(response)?.[1]);
    const isPartial = bodyAt < 4 || response.length < bodyAt + length;
    this.#received = isPartial ? response : '';
    if (isPartial) return true;
    const isGood = response.startsWith('HTTP/1.1 2') && response.length === bodyAt + length;
    this.#answered(isGood ? undefined : new Error(`a node answered: ${response.slice(0, 500)}`));
    return true;
  }
}
