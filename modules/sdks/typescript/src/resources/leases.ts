import type { RequestOptions } from '../api/request.js';
import type * as Api from '../api/schemas.js';
import { type Listing, Resource } from './resource.js';

/** The attempts that workers and callback receivers are running. */
export class Leases extends Resource {
  /** Lists the open leases, with their progress. */
  list(filter?: Api.ListLeasesQuery, options?: RequestOptions): Listing<Api.Lease> {
    return this.paged('/leases', 'leases', filter, options);
  }
}
