import { inRange } from '../api/request.js';
import { ScheduledDbError } from '../errors/errors.js';
import { MAX_TIMEOUT_MS } from '../http/transport.js';
import { decode } from '../json/json.js';
import type { LeaseReporter } from '../reporting/lease-reporter.js';
import type { Handler } from '../tasks/leased-job.js';
import { Attempt, STILL_RUNNING } from '../worker/attempt.js';
import type { JobFacts } from '../worker/attempt-context.js';
import { errorListener, type HandlerOptions, middlewareOf, stopTimeoutOf } from '../worker/handler-options.js';
import type { WebhookCall } from './webhook-call.js';

/** Less than a third of the shortest `heartbeat_timeout`. A call doesn't state the one that its job has. */
const HEARTBEAT_INTERVAL_MS = 1500;

/** Lets a later call of an execution wait for the handler that an earlier call started. */
const OUTCOMES = new WeakMap<Attempt, Promise<void>>();

export interface CallbackOptions extends HandlerOptions {
  /** Aborts the handler and stops repeating its reports, for example during a shutdown. */
  signal?: AbortSignal | undefined;
}

/** Runs the work of calls with `completion: 'callback'`. */
export class CallbackRunner {
  readonly #reporter: LeaseReporter;
  /** By token. A call that is repeated after a failover has the same one. */
  readonly #running = new Map<string, Promise<void>>();

  constructor(reporter: LeaseReporter) {
    this.#reporter = reporter;
  }

  run(call: WebhookCall, handler: Handler, options: CallbackOptions): Promise<void> {
    // The signature doesn't cover this header, so its host isn't trusted. Reports go to the client's own nodes.
    const token = /\/leases\/([\w-]+)$/.exec(call.header('scheduled-lease') ?? '')?.[1];
    if (!token) {
      throw new ScheduledDbError(`The call ${call.id} has no lease; its job needs completion: 'callback'`);
    }
    const earlier = this.#running.get(token);
    if (earlier) {
      return earlier;
    }
    const { heartbeatIntervalMs = HEARTBEAT_INTERVAL_MS, signal = new AbortController().signal } = options;
    signal.throwIfAborted();
    const facts = factsOf(call);
    const previous = Attempt.running(this.#reporter, call.id);
    if (previous?.isStopped) {
      const refused = this.#reporter.deliver({ token, action: 'fail', error: STILL_RUNNING }, signal);
      return refused.then(() => {}, errorListener(options));
    }
    if (previous) {
      previous.adopt(token, facts.fence);
      return this.#track(token, OUTCOMES.get(previous) ?? Promise.resolve());
    }
    const attempt = new Attempt(token, facts, {
      workTimeoutMs: Infinity,
      stopTimeoutMs: stopTimeoutOf(options),
      hasShutdownReturns: false,
      middleware: middlewareOf(options),
      reporter: this.#reporter,
      heartbeatIntervalMs: inRange('heartbeatIntervalMs', heartbeatIntervalMs, 1, MAX_TIMEOUT_MS),
      onError: errorListener(options),
      giveUp: signal,
    });
    const stop = () => attempt.stop('shutdown');
    signal.addEventListener('abort', stop);
    const outcome = attempt.run(handler).then(() => signal.removeEventListener('abort', stop));
    OUTCOMES.set(attempt, outcome);
    return this.#track(token, outcome);
  }

  #track(token: string, outcome: Promise<void>): Promise<void> {
    const ended = outcome.finally(() => this.#running.delete(token));
    this.#running.set(token, ended);
    return ended;
  }
}

function factsOf(call: WebhookCall): JobFacts {
  const envelope = envelopeOf(call);
  const header = call.header('scheduled-checkpoint');
  const movedFrom = call.header('scheduled-moved-from');
  return {
    // In a `webhook-id`, dots and the slash after a namespace are percent-encoded.
    id: call.id.replace(/^.*%2F|@.*$/g, '').replaceAll('%2E', '.'),
    handler: '',
    executionId: call.id,
    webhookId: call.id,
    scheduledAt: new Date(envelope?.scheduled_at ?? call.header('scheduled-time') ?? ''),
    movedFrom: movedFrom ? new Date(movedFrom) : undefined,
    attempt: envelope?.attempt ?? Number(call.header('scheduled-attempt')),
    isLastAttempt: false,
    fence: Number(call.header('scheduled-fence')),
    data: envelope ? envelope.data : rawPayload(call),
    checkpoint: envelope?.checkpoint ?? (header ? decode(Buffer.from(header, 'base64').toString()) : undefined),
    after: envelope?.after ?? [],
    traceparent: call.header('traceparent'),
  };
}

/** Returns the call's envelope. A raw payload that only looks like one has another scheduled time. */
function envelopeOf(call: WebhookCall) {
  try {
    const envelope = call.envelope();
    return envelope.scheduled_at === call.header('scheduled-time') ? envelope : undefined;
  } catch {
    return undefined;
  }
}

/** Returns a JSON body as its value, and any other body as bytes. */
function rawPayload(call: WebhookCall): unknown {
  if (call.body.length === 0) {
    return null;
  }
  return /^[^;]*[/+]json\s*(;|$)/i.test(call.header('content-type') ?? '') ? call.json() : call.body;
}
