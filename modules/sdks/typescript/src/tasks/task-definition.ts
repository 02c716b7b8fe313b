import type { Stored } from './resumable.js';
import type { TaskDefaults } from './task-options.js';
import type { Schema } from './validation.js';

export interface TaskDefinition<Payload, Result, ParsedPayload = Stored<Payload>, ParsedResult = Stored<Result>> {
  /** The `handler` of the task's jobs. */
  readonly name: string;
  readonly queue: string;
  /** Validates a payload when it is enqueued, and parses it for the handler. */
  readonly payload?: Schema<Payload, ParsedPayload> | undefined;
  /** Validates what the handler returns, and parses it for `result()`. */
  readonly result?: Schema<Result, ParsedResult> | undefined;
  /**
   * Derives a key from the payload, so that the task has at most one unfinished job for each key. Other tasks can use
   * the same keys. Children, recurring jobs and jobs with `after` get no key.
   */
  readonly uniqueKey?: ((payload: Payload) => string | number) | undefined;
  readonly defaults?: TaskDefaults | undefined;
}
