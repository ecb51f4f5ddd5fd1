/** Tells which lines only Gameday's probes have caused, such as a standby's refusal of a write that no client sent. */
import { PROBE_CALLER } from '../../model/bridge.ts';

/** A shorter message may be part of any line. */
const MESSAGE = /` failed: (.{15,60}?)(?: \(|$)|` failed: (.{60})/;
const MESSAGES_MAX = 100;

export class ProbeErrors {
  readonly #ofProbes = new Set<string>();
  readonly #ofLoad = new Set<string>();

  /** Takes a line of the driver's log. */
  add(line: string): void {
    const [, whole, message = whole] = MESSAGE.exec(line) ?? [];
    const messages = line.includes(PROBE_CALLER) ? this.#ofProbes : this.#ofLoad;
    if (message !== undefined && messages.size < MESSAGES_MAX) messages.add(message);
  }

  explains(line: string): boolean {
    const isEcho = (message: string) => !this.#ofLoad.has(message) && line.includes(message);
    return line.includes(PROBE_CALLER) || [...this.#ofProbes].some(isEcho);
  }
}
