// Replaces the timers that the SDK imports, so that a test can cover minutes of delays in milliseconds.
import { syncBuiltinESMExports } from 'node:module';
import { performance } from 'node:perf_hooks';
import timers from 'node:timers';

const { setTimeout, clearTimeout, setImmediate } = timers;

export class VirtualClock {
  now = 0;
  readonly #timers = new Set<{ at: number; action(): void }>();
  #immediates = 0;

  after(ms: number, action: () => void): object {
    const timer = { at: this.now + ms, action, unref: () => timer };
    this.#timers.add(timer);
    return timer;
  }

  pause(ms: number): Promise<void> {
    return new Promise((resolve) => this.after(ms, resolve));
  }

  /** Fires the next timer whenever nothing else can run, until `isDone` returns true or no timer is left. */
  async run(isDone: () => boolean): Promise<void> {
    this.#install();
    try {
      while (!isDone() && this.#timers.size > 0) {
        const next = [...this.#timers].reduce((first, each) => (each.at < first.at ? each : first));
        this.#timers.delete(next);
        this.now = next.at;
        setImmediate(next.action);
        do {
          await new Promise((resolve) => setImmediate(resolve));
        } while (this.#immediates > 0);
      }
    } finally {
      Object.assign(timers, { setTimeout, clearTimeout, setImmediate });
      Reflect.deleteProperty(performance, 'now');
      syncBuiltinESMExports();
    }
  }

  #install(): void {
    performance.now = () => this.now;
    Object.assign(timers, {
      setTimeout: (action: () => void, ms: number) => this.after(ms, action),
      clearTimeout: (timer: never) => this.#timers.delete(timer),
      setImmediate: (action: () => void) => {
        this.#immediates++;
        setImmediate(() => {
          this.#immediates--;
          action();
        });
      },
    });
    syncBuiltinESMExports();
  }
}
