import { GracePeriods } from './grace-periods.js';

/** What a worker remembers about one of its handlers between passes. */
export class HandlerState {
  readonly grace = new GracePeriods();
  readonly #name: string;
  readonly #warn: (message: string) => void;
  readonly #topics = new Set<string>();

  constructor(name: string, warn: (message: string) => void) {
    this.#name = name;
    this.#warn = warn;
  }

  warnOnce(
    topic: 'key' | 'branch' | 'class' | 'retry' | 'loop' | 'dropped' | 'race' | 'settled',
    predicate: string,
  ): void {
    if (!this.#topics.has(topic)) {
      this.#topics.add(topic);
      this.#warn(`The handler "${this.#name}" ${predicate}`);
    }
  }
}
