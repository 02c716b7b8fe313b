import { nextTick } from 'node:process';
import { clearTimeout, setTimeout } from 'node:timers';
import type { CallerSpan } from '../runtime/trace-context.js';
import { IS_WORKERD } from '../runtime/workerd.js';

/** On workerd, an item can't wait for the batch of another request. */
const MAX_IN_FLIGHT = IS_WORKERD ? Infinity : 4;
export const MAX_ITEMS = 500;
/** At three bytes per character, a batch stays below the default limit of 1 MB for a request body. */
export const MAX_CHARACTERS = 300_000;
/** A batch that takes longer, for example because it waits for a retry, no longer holds up other items. */
const SLOW_MS = 100;
/** Keeps the header with their spans below 6 KB, which proxies accept. */
const MAX_TRACED_ITEMS = 100;

interface Item {
  json: string;
  span?: CallerSpan | undefined;
}

/** Returns how many of a batch's characters an item uses up. A traced item has a minimum share. */
export function sizeOf({ json, span }: Item): number {
  return Math.max(json.length, span ? MAX_CHARACTERS / MAX_TRACED_ITEMS : 0);
}

/**
 * Combines concurrent items into batches without waiting for more to arrive. Items are combined only if they were added
 * in the same turn of the event loop, or while the maximum number of batches was in flight.
 */
export class Batcher<T extends Item> {
  readonly #send: (items: T[]) => Promise<void>;
  readonly #minSplitItems: number;
  readonly #waiting: T[] = [];
  #inFlight = 0;
  #scheduled = false;
  #isHeld = false;
  readonly #sending = new Set<Promise<void>>();

  /**
   * @param send settles each item itself, and never rejects
   * @param minSplitItems an idle batcher sends this many items as two batches
   */
  constructor(send: (items: T[]) => Promise<void>, minSplitItems = Infinity) {
    this.#minSplitItems = minSplitItems;
    this.#send = send;
  }

  add(item: T): void {
    this.#waiting.push(item);
    this.#schedule();
  }

  /** Collects items without sending them, until `resume` is called. */
  hold(): void {
    this.#isHeld = true;
  }

  /** Sends the collected items, and resolves when the batches in flight have ended. */
  async resume(): Promise<void> {
    this.#isHeld = false;
    this.#flush();
    await Promise.all(this.#sending);
  }

  #schedule(): void {
    if (!this.#scheduled && this.#waiting.length > 0) {
      this.#scheduled = true;
      nextTick(() => this.#flush());
    }
  }

  #flush(): void {
    this.#scheduled = false;
    while (!this.#isHeld && this.#inFlight < MAX_IN_FLIGHT && this.#waiting.length > 0) {
      let counted = true;
      const release = () => {
        clearTimeout(timer);
        this.#inFlight -= counted ? 1 : 0;
        counted = false;
        this.#schedule();
      };
      const timer = setTimeout(release, SLOW_MS);
      const items = this.#take();
      this.#inFlight++;
      const sent: Promise<void> = this.#send(items).finally(() => {
        this.#sending.delete(sent);
        release();
      });
      this.#sending.add(sent);
    }
  }

  #take(): T[] {
    const splits = this.#inFlight === 0 && this.#waiting.length >= this.#minSplitItems;
    const limit = Math.min(MAX_ITEMS, splits ? Math.ceil(this.#waiting.length / 2) : Infinity);
    let count = 0;
    let characters = 0;
    for (const item of this.#waiting) {
      characters += sizeOf(item);
      if (count === limit || (count > 0 && characters > MAX_CHARACTERS)) {
        break;
      }
      count++;
    }
    return this.#waiting.splice(0, count);
  }
}
