// Sends API requests in the selected namespace. URLs are relative, so the dashboard works under any proxy path.
import { reportReachable } from './connection.js';
import { inCurrentNamespace } from './namespace.js';

/** A frozen node or a network partition produces no error, so every request has a deadline. */
const DEFAULT_TIMEOUT_MS = 120_000;
const GATEWAY_STATUSES = [502, 503, 504];

/** An error response from the server. */
export class ApiError extends Error {
  /**
   * @param {number} status
   * @param {Partial<Api.Problem>} problem
   */
  constructor(status, problem) {
    super(problem.detail || problem.title || `The server returned status ${status}.`);
    this.status = status;
    this.problem = problem;
    this.errors = problem.errors || [];
  }
}

/** No node responded. */
export class ConnectionError extends Error {
  /** @param {string} method */
  constructor(method) {
    super(method === 'GET'
      ? 'The server is unreachable.'
      : 'The server didn\'t respond, so the change may or may not have been applied.');
  }
}

/** @type {(error: unknown, status: number) => boolean} */
export const hasStatus = (error, status) => error instanceof ApiError && error.status === status;

/** @type {{onSessionExpired: () => void, onWarning: (text: string) => void}} set by the entry point */
export const apiEvents = { onSessionExpired: () => {}, onWarning: () => {} };

/**
 * Sends a request. The response body is returned as JSON text, in which numbers keep all their digits.
 * @param {string} method
 * @param {string} path
 * @param {object|string|Blob} [body] an object is serialized as JSON; text and files are sent unchanged
 * @param {Record<string, string>} [headers]
 * @param {number} [timeoutMs]
 * @returns {Promise<{json: string, warnings: string[]}>}
 * @throws {ApiError|ConnectionError}
 */
export async function exchange(method, path, body, headers = {}, timeoutMs = DEFAULT_TIMEOUT_MS) {
  const fullPath = inCurrentNamespace(path);
  // Browsers resolve dot segments, so the request would reach another resource, such as the namespace itself.
  if (/\/\.\.?(\/|\?|$)/.test(fullPath)) {
    throw new ApiError(400, { detail: 'Browsers can\'t access a resource named "." or "..". Use the command line.' });
  }
  const response = await receive(`..${fullPath}`, {
    method,
    // X-Requested-With protects against CSRF, because other sites can't set it.
    headers: {
      'X-Requested-With': 'dashboard',
      ...(body !== undefined && { 'Content-Type': 'application/json' }),
      ...headers,
    },
    body: typeof body === 'string' || body instanceof Blob ? body : JSON.stringify(body),
    cache: 'no-store',
    signal: AbortSignal.timeout(timeoutMs),
  });
  reportReachable(response !== null);
  if (response === null) {
    throw new ConnectionError(method);
  }
  if (response.status === 401 && path !== '/session') {
    apiEvents.onSessionExpired();
  }
  if (!response.ok) {
    throw new ApiError(response.status, JSON.parse(response.json));
  }
  return response;
}

/**
 * @param {string} url
 * @param {RequestInit} init
 * @returns {Promise<{ok: boolean, status: number, json: string, warnings: string[]}|null>} null if no node responded
 */
async function receive(url, init) {
  try {
    const response = await fetch(url, init);
    const text = await response.text();
    const isJson = /json/.test(response.headers.get('Content-Type') || '');
    // A node's errors are JSON. Any other gateway error comes from a proxy that can't reach a node.
    if (!isJson && GATEWAY_STATUSES.includes(response.status)) {
      return null;
    }
    const warnings = [...(response.headers.get('Warning') || '').matchAll(/299 - "([^"]*)"/g)].map(match => match[1]);
    return { ok: response.ok, status: response.status, json: isJson && text ? text : '{}', warnings };
  } catch {
    return null;
  }
}

/**
 * Sends a request, shows its warnings and parses the response. Use `exchange` when exact numbers matter.
 * @type {(...args: Parameters<typeof exchange>) => Promise<any>}
 */
export async function request(...args) {
  const { json, warnings } = await exchange(...args);
  warnings.forEach(apiEvents.onWarning);
  return JSON.parse(json);
}

/** @type {(path: string, timeoutMs?: number) => Promise<any>} */
export const get = (path, timeoutMs) => request('GET', path, undefined, {}, timeoutMs);

/** @type {(path: string, body?: object|string) => Promise<any>} */
export const post = (path, body = {}) => request('POST', path, body);

/** @type {(path: string) => Promise<any>} returns the resource, or null if it doesn't exist */
export const find = path => get(path).catch(error => hasStatus(error, 404) ? null : Promise.reject(error));

/** @type {(path: string) => Promise<any>} returns the resource, or null if the user's key is too restricted */
export const getIfAllowed = path => get(path).catch(error => hasStatus(error, 403) ? null : Promise.reject(error));
