import type { RequestOptions, RevisionOptions, SendEventOptions } from '../api/request.js';
import { NotFoundError } from '../errors/errors.js';
import type { Transport } from '../http/transport.js';
import { encodeRequest } from '../json/json.js';

/** The results of a list request. Iterating with `for await` fetches the pages as they are needed. */
export class Listing<T> implements AsyncIterable<T> {
  readonly #fetch: (cursor?: string) => Promise<Page<T>>;

  constructor(fetch: (cursor?: string) => Promise<Page<T>>) {
    this.#fetch = fetch;
  }

  /** Fetches one page: the first, or the one that the `cursor` of the previous page names. */
  page(cursor?: string): Promise<Page<T>> {
    return this.#fetch(cursor);
  }

  async *[Symbol.asyncIterator](): AsyncIterator<T> {
    let cursor: string | undefined;
    do {
      const page: Page<T> = await this.page(cursor);
      yield* page.items;
      cursor = page.cursor;
    } while (cursor !== undefined);
  }

  /** Fetches all pages. */
  async toArray(): Promise<T[]> {
    const all: T[] = [];
    for await (const item of this) {
      all.push(item);
    }
    return all;
  }
}

export interface Page<T> {
  /** Can be empty even if more pages follow. */
  items: T[];
  /** Undefined on the last page. */
  cursor: string | undefined;
}

/** The base class of the groups of operations. */
export abstract class Resource {
  constructor(protected readonly transport: Transport) {}

  /** Lists the items in the field `field` of each page. */
  protected paged<T>(route: string, field: string, query?: object, options?: RequestOptions): Listing<T> {
    return new Listing(async (cursor) => {
      const request = { ...options, query: { ...query, cursor } };
      const page = await this.transport.send<Record<string, unknown>>('GET', route, request);
      return { items: page[field] as T[], cursor: page.next_cursor as string | undefined };
    });
  }

  /** Sends a POST that has no further effect when it is repeated. */
  protected act<T>(route: string, body: object | undefined, options: RevisionOptions | undefined): Promise<T> {
    return this.transport.send('POST', route, { ...options, body, repeatable: true });
  }

  protected postEvent<T>(
    owner: string,
    name: string,
    value: unknown,
    { id, ...options }: SendEventOptions = {},
  ): Promise<T> {
    const json = encodeRequest({ name, value, id }, true);
    return this.transport.send('POST', `${owner}/events`, { ...options, json, repeatable: true });
  }

  protected async remove(route: string, options: RevisionOptions | undefined): Promise<void> {
    try {
      await this.transport.send('DELETE', route, options);
    } catch (error) {
      // A retry finds nothing if the first attempt succeeded but its response was lost.
      if (!(error instanceof NotFoundError && error.mayHaveBeenApplied)) {
        throw error;
      }
    }
  }
}
