import { Executions } from './executions.js';
import { Jobs } from './jobs.js';
import { NamedResources, Queues } from './named-resources.js';
import type { ApiRequest, RequestOptions } from './request.js';
import type * as Api from './schemas.js';
import { type ClientOptions, Transport } from './transport.js';

/** A client for a Scheduled-DB cluster. Create one and share it. It needs no closing. */
export class ScheduledDb {
  readonly jobs: Jobs;
  readonly executions: Executions;
  readonly queues: Queues;
  readonly calendars: NamedResources<Api.CalendarRequest, Api.Calendar>;
  readonly secrets: NamedResources<Api.SecretRequest, Api.Secret>;
  readonly #transport: Transport;

  /** @param options the options, or just a URL */
  constructor(options: ClientOptions | string = {}) {
    this.#transport = new Transport(typeof options === 'string' ? { url: options } : options);
    this.jobs = new Jobs(this.#transport);
    this.executions = new Executions(this.#transport);
    this.queues = new Queues(this.#transport);
    this.calendars = new NamedResources(this.#transport, 'calendars');
    this.secrets = new NamedResources(this.#transport, 'secrets');
  }

  /** Returns the public keys with which a `WebhookVerifier` can verify calls. */
  signingKeys(options?: RequestOptions): Promise<Api.SigningKeys> {
    return this.#transport.send('GET', '/signing-keys', { ...options, global: true });
  }

  /** Calls an operation that has no method, with the same failover and errors. `path` is relative to the namespace. */
  request<T = unknown>(method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE', path: `/${string}`, request?: ApiRequest) {
    return this.#transport.send<T>(method, path, request);
  }
}
