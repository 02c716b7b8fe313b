import { inspect, types } from 'node:util';
import type { Problem, ProblemError } from '../api/schemas.js';
import { identify } from './error-identity.js';

/** The base class of the errors that this package defines. */
export class ScheduledDbError extends Error {
  static {
    identify(ScheduledDbError, 'ScheduledDbError');
  }

  constructor(message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.name = new.target.name;
  }
}

/** The server rejected the request. */
export class ApiError extends ScheduledDbError {
  static {
    identify(ApiError, 'ApiError');
  }

  readonly status: number;
  /** The kind of problem, such as `/problems/invalid-request`. */
  readonly type: Problem['type'];
  /** What distinguishes the problem from others of its type, such as `job_not_found`. Empty if a proxy has responded. */
  readonly code: NonNullable<Problem['code']>;
  /** The invalid fields, each with its JSON Pointer. */
  readonly errors: ProblemError[];

  /**
   * @param problem the body of the response
   * @param mayHaveBeenApplied whether an earlier attempt, whose response was lost, may have taken effect
   */
  constructor(
    readonly problem: Problem,
    readonly mayHaveBeenApplied = false,
  ) {
    super(problem.detail);
    this.status = problem.status;
    this.type = problem.type;
    this.code = problem.code ?? '';
    this.errors = problem.errors ?? [];
  }
}

/** Status 400: a field or parameter is invalid. */
export class InvalidRequestError extends ApiError {
  static {
    identify(InvalidRequestError, 'InvalidRequestError');
  }
}
/** Status 401: the API key is missing or invalid. */
export class AuthenticationError extends ApiError {
  static {
    identify(AuthenticationError, 'AuthenticationError');
  }
}
/** Status 403: the API key doesn't allow the request. */
export class PermissionError extends ApiError {
  static {
    identify(PermissionError, 'PermissionError');
  }
}
/** Status 404: the resource doesn't exist. */
export class NotFoundError extends ApiError {
  static {
    identify(NotFoundError, 'NotFoundError');
  }
}
/** Status 409: a different job has this ID, or the current state doesn't allow the action. */
export class ConflictError extends ApiError {
  static {
    identify(ConflictError, 'ConflictError');
  }
}
/** Status 412: the job no longer has the revision given in `ifRevision`. */
export class PreconditionFailedError extends ApiError {
  static {
    identify(PreconditionFailedError, 'PreconditionFailedError');
  }
}
/** Status 429: a quota was still exceeded when the time limit ended. */
export class QuotaError extends ApiError {
  static {
    identify(QuotaError, 'QuotaError');
  }
}

const BY_STATUS: Record<number, typeof ApiError> = {
  400: InvalidRequestError,
  401: AuthenticationError,
  403: PermissionError,
  404: NotFoundError,
  409: ConflictError,
  412: PreconditionFailedError,
  429: QuotaError,
};

export function apiError(problem: Problem, mayHaveBeenApplied = false): ApiError {
  return new (BY_STATUS[problem.status] ?? ApiError)(problem, mayHaveBeenApplied);
}

/** No node served the request within its time limit. */
export class UnavailableError extends ScheduledDbError {
  static {
    identify(UnavailableError, 'UnavailableError');
  }

  /**
   * @param nodes the last failure of each node that was tried, by URL
   * @param mayHaveBeenApplied whether the request may have taken effect anyway
   */
  constructor(
    readonly nodes: Record<string, string>,
    readonly mayHaveBeenApplied: boolean,
  ) {
    const failures = Object.entries(nodes).map(([url, reason]) => `${url}: ${reason}`);
    const effect = mayHaveBeenApplied ? '. The request may still have been applied' : '';
    const remedy = /^http:\/\/(localhost|127\.0\.0\.1):8080\/?: .*ECONNREFUSED.*$/.test(failures.join('\n'))
      ? '. To start a node, run "scheduled-db"; to use another one, set SCHEDULED_DB_URL'
      : '';
    super(`No node served the request (${failures.join('; ')})${effect}${remedy}`);
  }
}

/** A call failed verification. Log the message, but don't return it to the caller. */
export class WebhookVerificationError extends ScheduledDbError {
  static {
    identify(WebhookVerificationError, 'WebhookVerificationError');
  }
}

export function messageOf(error: unknown): string {
  // Under Jest, the errors of Node.js come from another realm.
  return error instanceof Error || types.isNativeError(error)
    ? String(error.message || error.name)
    : typeof error === 'string'
      ? error
      : inspect(error);
}
