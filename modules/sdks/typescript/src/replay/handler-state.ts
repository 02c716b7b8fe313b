/** Limits the warnings about one handler of a worker. */
export class HandlerState {
  readonly #name: string;
  readonly #warn: (message: string) => void;
  readonly #topics = new Set<string>();

  constructor(name: string, warn: (message: string) => void) {
    this.#name = name;
    this.#warn = warn;
  }

  warnOnce(topic: string, predicate: string): void {
    if (!this.#topics.has(topic)) {
      this.#topics.add(topic);
      this.warn(predicate);
    }
  }

  warn(predicate: string): void {
    this.#warn(`The handler "${this.#name}" ${predicate}`);
  }
}
