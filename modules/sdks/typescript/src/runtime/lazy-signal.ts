const CONTROLLER = Symbol('controller');

/** All objects share this getter. With one each, V8 would keep them until a full garbage collection. */
const SIGNAL = {
  enumerable: true,
  configurable: true,
  get(this: { [CONTROLLER]: AbortController }) {
    return this[CONTROLLER].signal;
  },
};

/** Adds a controller's `signal` to `target`. Creating a signal is expensive, so that happens only on first use. */
export function withSignal<T extends object>(target: T, controller: AbortController): T & { signal: AbortSignal } {
  Object.defineProperty(target, CONTROLLER, { value: controller });
  return Object.defineProperty(target, 'signal', SIGNAL) as T & { signal: AbortSignal };
}
