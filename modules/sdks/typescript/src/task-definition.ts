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
  readonly defaults?: TaskDefaults | undefined;
}
