import { decode, encode } from '../json/json.js';
import type { Heartbeats } from './heartbeats.js';
import type { DeliveryContext } from './outcome-delivery.js';
import type { WorkTimeout } from './work-timeout.js';

const MAX_CHECKPOINT_BYTES = 4096;

/** Saves the checkpoints of an attempt in order, so that an older one can't overwrite a newer one. */
export class Checkpoints {
  readonly #context: DeliveryContext;
  readonly #heartbeats: Heartbeats;
  readonly #timeout: WorkTimeout;
  #saving: Promise<unknown> = Promise.resolve();

  constructor(context: DeliveryContext, heartbeats: Heartbeats, timeout: WorkTimeout) {
    this.#context = context;
    this.#heartbeats = heartbeats;
    this.#timeout = timeout;
  }

  /** Resolves when the last request has ended, and never rejects. */
  get settled(): Promise<unknown> {
    return this.#saving;
  }

  async save(checkpoint: unknown): Promise<void> {
    const json = encode(checkpoint, true);
    if (Buffer.byteLength(json) > MAX_CHECKPOINT_BYTES) {
      throw new RangeError(
        `The checkpoint has ${Buffer.byteLength(json)} bytes; expected at most ${MAX_CHECKPOINT_BYTES}`,
      );
    }
    // The copy is needed because the handler can change the value before it is sent.
    const fields = { ...this.#heartbeats.status, checkpoint: decode(json) };
    const { reporter, giveUp } = this.#context;
    const saved = this.#saving.then(() => this.#heartbeats.beat(fields, (report) => reporter.deliver(report, giveUp)));
    this.#saving = saved.catch(() => {});
    await this.#timeout.limit(saved);
  }
}
