// The rows of single steps, waits and groups of children.
import { statusColor, statusLabel, stateOf } from '../components/status.js';
import { resultOf } from '../executions/execution-table.js';
import { childCount, unsuccessfulChildren, useSuffix } from '../executions/steps.js';
import { timeOfDay } from '../lib/format.js';
import { executionLink, query } from '../lib/links.js';

/**
 * @import { IconName } from '../components/icons.js'
 * @import { LoadedStep } from '../executions/execution-api.js'
 * @import { History, Span } from './spans.js'
 */

const MAX_CHILDREN_PER_GROUP = 6;
/** @type {Record<string, IconName>} */
const WAIT_ICONS = { sleep: 'moon', event: 'bolt', children: 'branch' };

/** @type {(times: {started_at: string, ended_at?: string}, now: number) => {start: number, end: number}} */
export function interval({ started_at: from, ended_at: to }, now) {
  const start = Date.parse(from);
  return { start, end: Math.max(start, to ? Date.parse(to) : now) };
}

/** @type {(step: Api.Step, hasEnded: boolean) => Pick<Span, 'color'|'state'|'message'|'isOpen'>} */
function stepState(step, hasEnded) {
  if (step.kind === 'failure' || step.timed_out) {
    return { color: 'bad', message: step.timed_out ? 'Timed out' : 'Failed, and the handler caught the error' };
  }
  if (step.done) {
    return unsuccessfulChildren(step) > 0
      ? { color: 'bad', state: 'Incomplete' }
      : { color: ['sleep', 'event'].includes(step.kind) ? 'asleep' : 'good', state: 'Done' };
  }
  const deadline = step.until && `${step.kind === 'sleep' ? 'Wakes' : 'Times out'} ${timeOfDay(step.until)}`;
  return hasEnded ? { color: 'calm', message: 'Not finished' } : { color: 'asleep', message: deadline, isOpen: true };
}

/** @type {(child: Api.SettledExecution, now: number) => Span} */
function childSpan(child, now) {
  const { attempts, outcome, first_started_at: firstPass } = child;
  const [state, last] = [stateOf(child), attempts.at(-1)];
  const color = statusColor(state);
  return {
    key: child.execution_id, depth: 2, icon: color === 'bad' ? 'cross' : 'box', color,
    name: child.child_key ?? child.job_id,
    ...outcome ? { note: child.handler, state: statusLabel(state) } : { note: statusLabel(state) },
    message: last?.error_type ? resultOf(last) : child.reason,
    href: executionLink(child.job_id, child.scheduled_at),
    isWork: Boolean(outcome) && !firstPass && attempts.length === 1, isOpen: !outcome,
    ...interval({
      started_at: firstPass ?? attempts[0]?.started_at ?? child.scheduled_at,
      ended_at: outcome && (last?.ended_at ?? child.recorded_at),
    }, now),
  };
}

/** @type {(a: Span, b: Span) => number} */
const byName = (a, b) => a.name.localeCompare(b.name, undefined, { numeric: true });

/** @type {(step: LoadedStep, history: History, now: number) => Span[]} the step, and some of its children */
export function stepSpans(step, { execution, children }, now) {
  const { name, use, kind, total = 0, resultJson } = step;
  const { start, end } = interval(step, now);
  // Older children are from before a restart.
  const members = children.filter(child => child.child_group === name && child.child_group_use === use)
    .filter(child => !child.outcome || Date.parse(child.recorded_at ?? '') >= start)
    .slice(0, MAX_CHILDREN_PER_GROUP);
  // The group can name failed children that aren't among the loaded ones.
  const failures = step.failures?.filter(each => !members.some(child => child.job_id === each.job_id));
  /** @type {Span[]} */
  const rest = total <= members.length ? [] : [{
    key: `rest ${use} ${name}`, depth: 2, icon: 'more', color: 'calm', start, end,
    name: childCount(total - members.length, members.length > 0 ? 'more ' : ''),
    href: `#/executions${query({ parent: execution.execution_id })}`,
  }];
  return [{
    key: `step ${use} ${name}`, depth: 1, icon: WAIT_ICONS[kind] ?? (kind === 'failure' ? 'cross' : 'check'),
    name: name + useSuffix(use), note: kind === 'children' ? childCount(total) : resultJson?.replace(/^null$/, ''),
    step: { ...step, failures }, isWork: kind === 'step', start, end, ...stepState(step, Boolean(execution.outcome)),
  }, ...members.map(child => childSpan(child, now)).sort(byName), ...rest];
}
