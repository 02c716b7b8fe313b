// The named resources that jobs refer to.
import { path, type RequestOptions } from '../api/request.js';
import type * as Api from '../api/schemas.js';
import type { Transport } from '../http/transport.js';
import { type Listing, Resource } from './resource.js';

/** The operations that queues, calendars and secrets have in common. */
export class NamedResources<Input, Stored, Item = Stored> extends Resource {
  constructor(
    transport: Transport,
    private readonly kind: 'queues' | 'calendars' | 'secrets',
  ) {
    super(transport);
  }

  async get(name: string, options?: RequestOptions): Promise<Item> {
    return this.transport.send('GET', path`/${this.kind}/${name}`, options);
  }

  list(options?: RequestOptions): Listing<Item> {
    return this.paged(`/${this.kind}`, this.kind, undefined, options);
  }

  /** Creates the resource with this name, or replaces it. */
  async put(name: string, body: Input, options?: RequestOptions): Promise<Stored> {
    return this.transport.send('PUT', path`/${this.kind}/${name}`, { ...options, body });
  }

  async delete(name: string, options?: RequestOptions): Promise<void> {
    return this.remove(path`/${this.kind}/${name}`, options);
  }
}

type Patch<T> = T extends object ? { [Name in keyof T]?: Patch<T[Name]> | null | undefined } : T;
type QueuePatch = Patch<Api.QueueRequest>;

/** The operations on queues. */
export class Queues extends NamedResources<Api.QueueRequest, Api.QueueSettings, Api.Queue> {
  constructor(transport: Transport) {
    super(transport, 'queues');
  }

  /** Changes the given settings, and keeps the others. `null` restores a default. */
  async update(name: string, patch: QueuePatch, options?: RequestOptions): Promise<Api.QueueSettings> {
    return this.transport.send('PATCH', path`/queues/${name}`, { ...options, body: patch, repeatable: true });
  }

  async pause(name: string, body?: Api.ReasonRequest, options?: RequestOptions): Promise<Api.QueueSettings> {
    return this.act(path`/queues/${name}/pause`, body, options);
  }

  async resume(name: string, options?: RequestOptions): Promise<Api.QueueSettings> {
    return this.act(path`/queues/${name}/resume`, undefined, options);
  }

  /** Cancels all waiting executions, and returns their number. Recurring jobs keep their schedules. */
  async empty(
    name: string,
    filter?: Api.EmptyQueueQuery,
    body?: Api.ReasonRequest,
    options?: RequestOptions,
  ): Promise<number> {
    let cancelled = 0;
    let cursor = filter?.cursor;
    do {
      const request = { ...options, query: { ...filter, cursor }, body, repeatable: true, isBulk: true };
      const step = await this.transport.send<Api.EmptiedQueue>('POST', path`/queues/${name}/empty`, request);
      cancelled += step.cancelled;
      cursor = step.next_cursor;
    } while (cursor);
    return cancelled;
  }
}
