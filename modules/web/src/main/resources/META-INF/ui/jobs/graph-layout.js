// Arranges a dependency graph in columns, so that every edge points to the right.
import { statusColor } from '../components/status.js';

export const NODE_WIDTH = 176;
export const NODE_HEIGHT = 50;
const COLUMN_GAP = 56;
const ROW_GAP = 12;
/** A larger column shows the jobs that need attention, and counts the others. */
const MAX_ROWS = 10;

/**
 * @typedef {object} GraphNode
 * @property {number} x
 * @property {number} y
 * @property {Api.GraphJob[]} jobs one job, or all that didn't fit in the column
 */

/** @type {(jobs: readonly Api.GraphJob[]) => Api.GraphJob[][]} `jobs` must be in topological order */
function columnsOf(jobs) {
  /** @type {Map<string, number>} */
  const depths = new Map();
  /** @type {Api.GraphJob[][]} */
  const columns = [];
  for (const job of jobs) {
    const depth = Math.max(-1, ...(job.after ?? []).map(id => depths.get(id) ?? -1)) + 1;
    depths.set(job.id, depth);
    columns[depth] ??= [];
    columns[depth].push(job);
  }
  return columns;
}

/** @type {(column: Api.GraphJob[], current: string) => Api.GraphJob[][]} */
function rowsOf(column, current) {
  if (column.length <= MAX_ROWS) {
    return column.map(job => [job]);
  }
  /** @param {Api.GraphJob} job */
  const rank = job =>
    job.id === current ? 0 : ['bad', 'warn', 'busy', 'calm', 'good'].indexOf(statusColor(job.state)) + 1;
  const sorted = column.toSorted((a, b) => rank(a) - rank(b));
  return [...sorted.slice(0, MAX_ROWS - 1).map(job => [job]), sorted.slice(MAX_ROWS - 1)];
}

/** @type {(from: GraphNode, to: GraphNode) => string} an SVG path */
function edgePath(from, to) {
  const [x1, y1, x2, y2] = [from.x + NODE_WIDTH, from.y + NODE_HEIGHT / 2, to.x, to.y + NODE_HEIGHT / 2];
  const bend = COLUMN_GAP / 2;
  if (x2 - x1 <= COLUMN_GAP) {
    return `M${x1} ${y1}C${x1 + bend} ${y1} ${x2 - bend} ${y2} ${x2} ${y2}`;
  }
  // An edge that skips columns runs above them, because behind a node it would seem to end there.
  return `M${x1} ${y1}C${x1 + bend} ${y1} ${x1 + bend} 2 ${x1 + COLUMN_GAP} 2H${x2 - COLUMN_GAP}`
    + `C${x2 - bend} 2 ${x2 - bend} ${y2} ${x2} ${y2}`;
}

/**
 * @param {readonly Api.GraphJob[]} jobs in topological order
 * @param {string} current the job that must stay visible
 */
export function layOutGraph(jobs, current) {
  const columns = columnsOf(jobs).map(column => rowsOf(column, current));
  const rowCount = Math.max(...columns.map(rows => rows.length));
  /** @type {GraphNode[]} */
  const nodes = columns.flatMap((rows, column) => rows.map((group, row) => ({
    jobs: group,
    x: 2 + column * (NODE_WIDTH + COLUMN_GAP),
    y: ROW_GAP + (row + (rowCount - rows.length) / 2) * (NODE_HEIGHT + ROW_GAP),
  })));
  const nodeOf = new Map(nodes.flatMap(node => node.jobs.map(job => [job.id, node])));
  const edges = nodes.flatMap(node => [...new Set(node.jobs.flatMap(job => job.after ?? []).map(id => nodeOf.get(id)))]
    .flatMap(from => from ? [edgePath(from, node)] : []));
  return {
    nodes,
    edges,
    width: 4 + columns.length * (NODE_WIDTH + COLUMN_GAP) - COLUMN_GAP,
    height: ROW_GAP + rowCount * (NODE_HEIGHT + ROW_GAP),
  };
}
