import type { LeasedJob } from '../tasks/leased-job.js';

/** The events of a worker, with the arguments of their listeners. Those of outcomes follow the report to the server. */
export interface WorkerEvents {
  started: [job: LeasedJob];
  /** The server has recorded the completion. */
  completed: [job: LeasedJob, result: unknown];
  /** The handler has thrown, or its outcome was not recorded. The execution may be retried. */
  failed: [job: LeasedJob, error: unknown];
  /** The server has recorded a wait. */
  suspended: [job: LeasedJob];
  /** The handler has ignored its stop signal. */
  abandoned: [job: LeasedJob];
}

/** Calls listeners, whose errors never affect an attempt. */
export class EventListeners {
  readonly #byEvent: { [E in keyof WorkerEvents]: Set<(...values: WorkerEvents[E]) => unknown> } = {
    started: new Set(),
    completed: new Set(),
    failed: new Set(),
    suspended: new Set(),
    abandoned: new Set(),
  };
  readonly #onError: (error: unknown, job: LeasedJob) => void;

  constructor(onError: (error: unknown, job: LeasedJob) => void) {
    this.#onError = onError;
  }

  of<E extends keyof WorkerEvents>(event: E): Set<(...values: WorkerEvents[E]) => unknown> {
    if (!Object.hasOwn(this.#byEvent, event)) {
      throw new TypeError(`"${event}" is not an event; expected one of ${Object.keys(this.#byEvent).join(', ')}`);
    }
    return this.#byEvent[event];
  }

  emit<E extends keyof WorkerEvents>(event: E, ...values: WorkerEvents[E]): void {
    for (const listener of this.#byEvent[event]) {
      (async () => listener(...values))().catch((error: unknown) => this.#onError(error, values[0]));
    }
  }
}
