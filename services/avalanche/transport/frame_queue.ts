import { Queue } from '../../kit/queue.ts';
import { QUEUE_BYTES_MAX } from './transport.ts';

/** The memory that a queued frame takes in addition to its bytes. */
const FRAME_OVERHEAD_BYTES = 256;

/** The frames of a sender that cannot be slowed down. They wait until the receiver is ready for them, or are dropped. */
export class FrameQueue {
  readonly #onFrame: (frame: Uint8Array) => Promise<void> | null;
  readonly #frames = new Queue<Uint8Array>();
  #bytes = 0;
  #isBusy = false;

  constructor(onFrame: (frame: Uint8Array) => Promise<void> | null) {
    this.#onFrame = onFrame;
  }

  /** @returns false when the frame was dropped */
  push(frame: Uint8Array): boolean {
    if (this.#bytes + frame.length > QUEUE_BYTES_MAX) return false;
    this.#frames.push(frame);
    this.#bytes += frame.length + FRAME_OVERHEAD_BYTES;
    if (!this.#isBusy) void this.#deliver();
    return true;
  }

  clear(): void {
    this.#frames.clear();
    this.#bytes = 0;
  }

  async #deliver(): Promise<void> {
    this.#isBusy = true;
    for (let frame = this.#frames.shift(); frame !== undefined; frame = this.#frames.shift()) {
      this.#bytes -= frame.length + FRAME_OVERHEAD_BYTES;
      await this.#onFrame(frame);
    }
    this.#isBusy = false;
  }
}
