// Loads the rows of the Jobs page.
import { exchange, get } from '../lib/api.js';
import { elements, members } from '../lib/json-text.js';
import { jobPath, query } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { scan } from '../lib/scan.js';

const PAGE_SIZE = 50;
/** The server stops counting matches here. */
const MAX_MATCHES = 10_000;
const PREVIEW_CHARS = 120;
const CHARS_BEFORE_MATCH = 20;

/**
 * @typedef {Api.Job & {preview?: string}} JobRow
 * @typedef {import('../lib/scan.js').Scan<JobRow> & {matches?: number, isExact?: boolean}} JobList
 */

/** @type {(filter: Filter) => Filter} unlike the API's `q`, the search box also covers handlers and payloads */
export const apiFilter = ({ q, ...filter }) => ({ ...filter, contains: q });

/** @type {(json: string, search?: string) => JobRow} adds the start of the payload, or the part that matches */
function rowOf(json, search = '') {
  const payload = members(json).get('payload') ?? '';
  const start = Math.max(0, payload.toLowerCase().indexOf(search.toLowerCase()) - CHARS_BEFORE_MATCH);
  const end = start + PREVIEW_CHARS;
  const preview = `${start > 0 ? '…' : ''}${payload.slice(start, end)}${end < payload.length ? '…' : ''}`;
  return { ...JSON.parse(json), preview };
}

/** @type {(filter: Filter) => Promise<JobRow[]>} finds a pasted ID without waiting for the search to reach it */
const findById = async ({ q, ...others }) => !q || isAll() || Object.keys(others).length > 0
  ? []
  : exchange('GET', jobPath(q)).then(({ json }) => [rowOf(json)], () => []);

/** @type {(filter: Filter, show: (partial: JobList) => boolean, after?: string) => Promise<JobList>} */
export async function searchJobs(filter, show, after) {
  /** @param {object} paging */
  const path = paging => `/jobs${query({ sort: '-created', ...apiFilter(filter), ...paging })}`;
  /** @type {JobList} */
  const list = await scan(async (cursor, found) => {
    const { json } = await exchange('GET', path({ limit: PAGE_SIZE - found.length, cursor }));
    const next = JSON.parse(json).next_cursor;
    const rows = elements(members(json).get('jobs') ?? '[]').map(each => rowOf(each, filter.q));
    return { items: !cursor && next && rows.length === 0 ? await findById(filter) : withRows(found, rows), next };
  }, { cursor: after, size: PAGE_SIZE, show });
  // Counting can take as long as a step of the search, so the rows are shown first.
  if (after || !list.next || !show({ ...list, searching: true })) {
    return list;
  }
  const { matches, matches_complete: isComplete = true } = await get(path({ limit: 1, count: true }));
  return { ...list, matches, isExact: isComplete && matches < MAX_MATCHES };
}

/** @type {(listed: JobRow[], rows: JobRow[]) => JobRow[]} appends the rows that aren't listed yet */
export const withRows = (listed, rows) =>
  [...listed, ...rows.filter(row => !listed.some(each => each.id === row.id && each.namespace === row.namespace))];
