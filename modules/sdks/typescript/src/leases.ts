import type { RequestOptions } from './request.js';
import { type Listing, Resource } from './resource.js';
import type * as Api from './schemas.js';

/** The attempts that workers and callback receivers are running. */
export class Leases extends Resource {
  /** Lists the open leases, with their progress. */
  list(filter?: Api.ListLeasesQuery, options?: RequestOptions): Listing<Api.Lease> {
    return this.paged('/leases', 'leases', filter, options);
  }
}
