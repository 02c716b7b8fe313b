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
   * @param {{detail?: string, title?: string, errors?: {pointer?: string, detail: string}[]}} problem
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

/** `onExpired` is called when the user has to sign in again. */
export const session = { onExpired: () => {} };

/**
 * Sends a request and returns the response body as JSON text, in which numbers keep all their digits.
 * @param {string} method
 * @param {string} path
 * @param {object|string|Blob} [body] an object is serialized as JSON; text and files are sent unchanged
 * @param {Record<string, string>} [headers]
 * @param {number} [timeoutMs]
 * @returns {Promise<string>}
 * @throws {ApiError|ConnectionError}
 */
export async function requestText(method, path, body, headers = {}, timeoutMs = DEFAULT_TIMEOUT_MS) {
  // Browsers resolve dot segments, so the request would reach another resource, such as the namespace itself.
  if (/\/\.\.?(\/|\?|$)/.test(path)) {
    throw new ApiError(400, { detail: 'Browsers can\'t access a resource named "." or "..". Use the command line.' });
  }
  const init = {
    method,
    // CSRF protection: other sites can't set this header.
    headers: { 'X-Requested-With': 'dashboard', ...headers },
    cache: 'no-store',
    signal: AbortSignal.timeout(timeoutMs),
  };
  if (body !== undefined) {
    init.headers['Content-Type'] ??= 'application/json';
    init.body = typeof body === 'string' || body instanceof Blob ? body : JSON.stringify(body);
  }
  const response = await receive(`..${inCurrentNamespace(path)}`, init);
  reportReachable(response !== null);
  if (response === null) {
    throw new ConnectionError(method);
  }
  if (response.status === 401 && path !== '/session') {
    session.onExpired();
  }
  if (!response.ok) {
    throw new ApiError(response.status, JSON.parse(response.json));
  }
  return response.json;
}

/**
 * @param {string} url
 * @param {RequestInit} init
 * @returns {Promise<{ok: boolean, status: number, json: string}|null>} null if no node responded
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
    return { ok: response.ok, status: response.status, json: isJson && text ? text : '{}' };
  } catch {
    return null;
  }
}

/**
 * Sends a request and parses the response. Use `requestText` when a job's payload matters.
 * @type {(...args: Parameters<typeof requestText>) => Promise<any>}
 */
export const request = async (...args) => JSON.parse(await requestText(...args));

/** @type {(path: string, timeoutMs?: number) => Promise<any>} */
export const get = (path, timeoutMs) => request('GET', path, undefined, {}, timeoutMs);

/** @type {(path: string, body?: object|string) => Promise<any>} */
export const post = (path, body = {}) => request('POST', path, body);

/**
 * Returns the resource, or null if it doesn't exist.
 * @param {string} path
 */
export async function find(path) {
  try {
    return await get(path);
  } catch (error) {
    if (error.status === 404) {
      return null;
    }
    throw error;
  }
}

/**
 * Builds a query string. Empty and false values are omitted, and an array repeats its parameter.
 * @param {Record<string, any>} values
 */
export function query(values) {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(values)) {
    for (const each of [value].flat()) {
      if (each !== undefined && each !== null && each !== '' && each !== false) {
        parameters.append(name, each);
      }
    }
  }
  const text = parameters.toString();
  return text ? `?${text}` : '';
}

/** @type {(id: string) => string} */
export const jobPath = id => `/jobs/${encodeURIComponent(id)}`;

/**
 * Returns the URL fragment of a job's page. `#/jobs/new` is the creation form, so a job named "new" is marked.
 * @param {string} id
 * @param {Record<string, any>} [parameters]
 */
export const jobLink = (id, parameters = {}) => `#${jobPath(id)}${query({ id: id === 'new' && id, ...parameters })}`;
