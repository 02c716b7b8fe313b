// Loads an execution and its steps. Payloads and results are kept as JSON text, so numbers keep all their digits.
import { FAILURES } from '../components/status.js';
import { exchange, hasStatus } from '../lib/api.js';
import { elements, members } from '../lib/json-text.js';
import { executionPath, query } from '../lib/links.js';
import { scanList } from '../lib/scan.js';

const MAX_CHILDREN_PER_STATUS = 20;

/**
 * @typedef {object} LoadedExecution
 * @property {Api.ExecutionDetails} execution
 * @property {Fields} input
 * @property {(string|undefined)[]} results in the order of the attempts
 *
 * @typedef {Api.Step & {resultJson?: string}} LoadedStep
 */

/** @type {(id: string, at: string, attempt?: number) => Promise<LoadedExecution>} */
export async function loadExecution(id, at, attempt) {
  const { json } = await exchange('GET', `${executionPath(id, at)}${query({ attempt })}`);
  const fields = members(json);
  return {
    execution: JSON.parse(json),
    input: members(fields.get('input') ?? '{}'),
    results: elements(fields.get('attempts') ?? '[]').map(each => members(each).get('result')),
  };
}

/** @type {(path: string) => Promise<LoadedStep[]>} `path` is that of the execution */
export async function loadSteps(path) {
  // During a rolling upgrade, the request can reach a node that has no steps.
  const { json } = await exchange('GET', `${path}/steps`)
    .catch(error => hasStatus(error, 404) ? { json: '{}' } : Promise.reject(error));
  return elements(members(json).get('steps') ?? '[]')
    .map(each => ({ ...JSON.parse(each), resultJson: members(each).get('result') }));
}

/** @type {(parent: string) => Promise<Api.SettledExecution[]>} a sample that starts with those that need attention */
export async function loadChildren(parent) {
  const pages = await Promise.all([FAILURES.join(), 'open', 'completed'].map(status =>
    scanList('/executions', 'executions', { parent, status }, { size: MAX_CHILDREN_PER_STATUS })));
  return [...new Map(pages.flatMap(page => page.items).map(child => [child.execution_id, child])).values()];
}
