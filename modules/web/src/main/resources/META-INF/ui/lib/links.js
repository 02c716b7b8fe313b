// API paths, and the URL fragments of pages.
import { currentNamespace, DEFAULT, link } from './namespace.js';

const EXECUTION_ID = /^(?:([a-z0-9-]+)%2F)?([^@\s]+)@(\d{1,15})$/;

/**
 * Builds a query string. Empty and false values are omitted, and an array repeats its parameter.
 * @param {Record<string, unknown>} values
 */
export function query(values) {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(values)) {
    for (const each of [value].flat()) {
      if (each !== undefined && each !== null && each !== '' && each !== false) {
        parameters.append(name, String(each));
      }
    }
  }
  const text = parameters.toString();
  return text ? `?${text}` : '';
}

/** @returns {string} the server's URL as the browser reaches it, without a trailing slash */
export const serverUrl = () => new URL('..', location.href).href.replace(/\/$/, '');

/** @type {(id: string) => string} */
export const jobPath = id => `/jobs/${encodeURIComponent(id)}`;

/** @type {(name: string) => string} */
export const queuePath = name => `/queues/${encodeURIComponent(name)}`;

/** @type {(name: string) => string} */
export const namespacePath = name => `/namespaces/${encodeURIComponent(name)}`;

/** @type {(id: string, scheduledAt: string) => string} */
export const executionPath = (id, scheduledAt) => `${jobPath(id)}/executions/${encodeURIComponent(scheduledAt)}`;

/**
 * Returns the URL fragment of a job's page. `#/jobs/new` is the creation form, so a job named "new" is marked.
 * @param {string} id
 * @param {Record<string, unknown>} [parameters]
 */
export const jobLink = (id, parameters = {}) => `#${jobPath(id)}${query({ id: id === 'new' && id, ...parameters })}`;

/** @type {(id: string, scheduledAt: string) => string} */
export const executionLink = (id, scheduledAt) => `#/executions/${encodeURIComponent(id)}/${scheduledAt}`;

/** @type {(filter: Record<string, unknown>) => string} the page of the failed attempts that match */
export const attemptsLink = filter => `#/errors${query({ of: 'attempts', ...filter })}`;

/** @type {(text: string) => {id: string, at: string, href: string}|undefined} its job, scheduled time and page */
export function parseExecutionId(text) {
  const [, namespace = DEFAULT, job, millis] = EXECUTION_ID.exec(text) ?? [];
  if (!job) {
    return undefined;
  }
  const id = job.replaceAll('%2E', '.');
  const at = new Date(Number(millis)).toISOString();
  const page = executionLink(id, at);
  return { id, at, href: namespace === currentNamespace() ? page : link(namespace, page) };
}

/** @type {(url?: string) => boolean} whether a configured link is safe to open */
export const isWebUrl = (url = '') => /^https?:/i.test(url);

/**
 * Reads a list's filters from the URL.
 * @param {Route} route
 * @param {string[]} names
 * @returns {[Filter, (changes: Filter) => void]} the filters that are set, and a function that changes the URL
 */
export function filterOf({ page, search }, names) {
  const filter = Object.fromEntries([...search].filter(([name, value]) => value && names.includes(name)));
  return [filter, changes => location.assign(`#/${page}${query({ ...filter, ...changes })}`)];
}
