// The types that all of the dashboard's files can use in JSDoc comments without an import.
import * as schemas from '../../../target/api-types.js';

declare global {
  /** The schemas of the OpenAPI file, such as `Api.Job`. `scripts/lint` generates them. */
  export import Api = schemas;

  /** Anything that a template can render. */
  type View = object | string | number | boolean | null | undefined;

  type Instant = Date | number | string;

  /** The members of a JSON object. Each value is compact JSON text, so numbers keep all their digits. */
  type Fields = Map<string, string>;

  /** The filters of a list, by the name of the query parameter. */
  type Filter = Record<string, string>;

  /** Data that `useData` loads. */
  interface Source<T> {
    /** The last successful result for the current inputs. */
    data?: T;
    loadedAt?: Date;
    /** Set if the last load failed. `data` is then stale. */
    error?: Error;
    reload: () => void;
  }

  interface Route {
    /** The first segment of the URL fragment. */
    page: string;
    /** The remaining segments. */
    rest: string[];
    search: URLSearchParams;
  }

  interface User extends Api.Session {
    /** The namespaces that the user can select. */
    namespaces: string[];
    /** Whether the user can access every namespace. */
    seesAll: boolean;
    /** Whether there are more namespaces than `namespaces` lists. */
    more: boolean;
  }

  /** What the user may do. The server enforces this; the dashboard only hides what would be refused. */
  interface Rights {
    write: boolean;
    trigger: boolean;
    admin: boolean;
    /** The key isn't restricted to some jobs. */
    all: boolean;
    /** May change the cluster. */
    manage: boolean;
    /** May see cluster-wide data. */
    cluster: boolean;
    /** Cluster-wide statistics match the selected namespace. */
    overview: boolean;
  }

  interface PageProps {
    route: Route;
    user: User;
    can: Rights;
    deliveries: Source<Api.Deliveries>;
    onNamespacesChange: () => void;
  }
}
