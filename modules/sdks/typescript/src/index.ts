export type { AbandonedHandler } from './abandoned-handlers.js';
export type { CallbackOptions } from './callback-runner.js';
export { ScheduledDb } from './client.js';
export type { ClientOptions } from './client-options.js';
export {
  ApiError,
  AuthenticationError,
  ConflictError,
  InvalidRequestError,
  NotFoundError,
  PermissionError,
  PreconditionFailedError,
  QuotaError,
  ScheduledDbError,
  UnavailableError,
  WebhookVerificationError,
} from './errors.js';
export type { ExecutionId, Executions } from './executions.js';
export type { HandlerOptions } from './handler-options.js';
export type { HandlerMethods, TaskHandler } from './handlers.js';
export type { JobHandle, ResultOptions } from './job-handle.js';
export type { JobInput } from './job-input.js';
export type { BatchOptions, CreatedJob, EnqueuedJob, JobPatch, Jobs, ReplaceOptions } from './jobs.js';
export {
  type FailureOptions,
  type Handler,
  HandlerAbandonedError,
  JobFailure,
  JobStoppedError,
  type LeasedJob,
  type Middleware,
} from './leased-job.js';
export type { Leases } from './leases.js';
export type { NamedResources, Queues } from './named-resources.js';
export { JobCancelledError, JobFailedError, JobTimedOutError, WaitTimeoutError } from './outcome-errors.js';
export type { ApiRequest, IdempotentOptions, RequestOptions, RevisionOptions } from './request.js';
export type { Listing, Page } from './resource.js';
export { ResultTooLargeError } from './results.js';
export {
  type CallOptions,
  type ChildGroup,
  type ChildJob,
  type ChildrenOptions,
  type EventOptions,
  type EventResult,
  JobSuspension,
  type StepContext,
  type Stored,
} from './resumable.js';
export type * from './schemas.js';
export type { VerificationKey } from './signatures.js';
export { defineTask, type Task } from './task.js';
export type { TaskDefinition } from './task-definition.js';
export type { EnqueueOptions } from './task-enqueuer.js';
export type { TaskChild, TaskDefaults, TaskJobOptions } from './task-options.js';
export { type Schema, type SchemaIssue, typed, ValidationError } from './validation.js';
export { type RequestHeaders, WebhookCall } from './webhook-call.js';
export { type VerifierOptions, WebhookVerifier } from './webhook-verifier.js';
export type { Worker, WorkerOptions } from './worker.js';
export type { WorkerEvents } from './worker-events.js';
