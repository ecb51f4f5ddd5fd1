export interface PeerAddress {
  readonly host: string;
  readonly port: number;
}

export class PeerProxy {
  /** For `http_proxy`. */
  readonly url: string;
  /** @param routes address by the port in the URL */
  static start(routes: ReadonlyMap<number, PeerAddress>): Promise<PeerProxy>;
  stop(): Promise<void>;
}
