// The selected namespace. It is part of the URL (?namespace=billing#/jobs), so links preserve it. Switching
// namespaces reloads the page, which keeps a multi-request action from continuing in the wrong namespace.

export const DEFAULT = 'default';
/** Selects all namespaces. Only lists are available, and each row names its namespace. */
export const ALL = '-';

export const currentNamespace = () => new URLSearchParams(location.search).get('namespace') || DEFAULT;
export const isAll = () => currentNamespace() === ALL;

/** @type {(namespace: string, hash: string) => string} the URL of a page in a namespace */
export const link = (namespace, hash) =>
  `./${namespace === DEFAULT ? '' : `?namespace=${encodeURIComponent(namespace)}`}${hash}`;

/** @type {(row: {namespace?: string}, hash: string) => string} the URL of a page in the row's namespace */
export const linkOf = ({ namespace = DEFAULT }, hash) => isAll() ? link(namespace, hash) : hash;

/** @type {(namespace: string, path: string) => string} */
const prefixed = (namespace, path) => `/namespaces/${encodeURIComponent(namespace)}${path}`;

/** @type {(row: {namespace?: string}, path: string) => string} an API path in the row's namespace */
export const pathOf = ({ namespace = DEFAULT }, path) => isAll() ? prefixed(namespace, path) : path;

/** All other paths are cluster-wide or already include a namespace. */
const NAMESPACED = /^\/(jobs|executions|queues|calendars|secrets|keys|leases|simulate)\b/;

/** @type {(path: string) => string} an API path in the selected namespace */
export function inCurrentNamespace(path) {
  // Without a prefix, /keys already covers all namespaces.
  const isUnprefixed =
    currentNamespace() === DEFAULT || !NAMESPACED.test(path) || (isAll() && path.startsWith('/keys'));
  return isUnprefixed ? path : prefixed(currentNamespace(), path);
}
