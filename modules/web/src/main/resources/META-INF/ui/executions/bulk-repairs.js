// Redelivers or retries many executions.
import { html } from '../standalone.module.js';
import { Affected } from '../components/affected.js';
import { amount, report, send, warningsOf } from '../components/bulk-requests.js';
import { confirmAction } from '../components/dialogs.js';
import { withTimeRange } from '../components/filters.js';
import { FAILURES, OUTCOMES } from '../components/status.js';
import { count, plural } from '../lib/format.js';
import { pathOf } from '../lib/namespace.js';
import { childCount } from './steps.js';

/** @import { Target } from '../components/bulk-requests.js' */

/** @type {(filter: Filter) => string} the states of a filter that can be redelivered; empty if there are none */
export const outcomesOf = ({ status = '' }) => status.split(',').filter(each => OUTCOMES.includes(each)).join();

/** @type {(totals: {paused: number}) => string} */
const pauseHint = ({ paused }) => paused > 0 ? `${count(paused)} can't start until the paused job is resumed.` : '';

/** @type {(parents: number, children: number) => View} */
const fanOutHints = (parents, children) => html`
  ${parents > 0 && html`
    <p class="notice">
      This includes ${plural(parents, 'parent')} with failed children. Unless those run again, a parent sees the${' '}
      same failures. Completed children aren't repeated.
    </p>`}
  ${children > 0 && parents === 0 && html`
    <p class="notice warn">
      This includes ${childCount(children)} whose parent has failed, and would stay failed. To repair both,${' '}
      redeliver the parent instead. The Errors page marks it as "Fan-out parent".
    </p>`}`;

/** @type {Record<string, string>} the failures whose redelivery may not be wanted */
const DOUBTFUL_OUTCOMES = {
  missed: 'with the outcome missed, for example because of a pause',
  unknown: 'with an unknown outcome, which may have run already',
};

/** @type {(filter: Filter) => Promise<View[]>} points out the doubtful outcomes within a wider selection */
async function doubtfulHints(filter) {
  const outcomes = outcomesOf(filter).split(',');
  const doubtful = outcomes.length > 1 ? outcomes.filter(each => each in DOUBTFUL_OUTCOMES) : [];
  const previews = await Promise.all(doubtful.map(status => send(targetsOf({ ...filter, status }), {}, true)));
  return previews.flatMap((preview, i) => preview.done === 0 ? [] : [html`
    <p class="notice warn">
      This includes ${amount(preview, 'execution')} ${DOUBTFUL_OUTCOMES[doubtful[i]]}.${' '}
      To leave those out, search for <code>status:failed,timeout</code>.
    </p>`]);
}

/** @type {(filter: Filter) => Target[]} */
const targetsOf = filter =>
  [{ path: '/executions/redeliver', filter: { ...withTimeRange(filter), status: outcomesOf(filter) } }];

/** @type {(targets: Target[], onChange: () => void, subject?: View, hints?: View[]) => Promise<void>} */
async function confirmRedeliveries(targets, onChange, subject, hints = []) {
  const preview = await send(targets, {}, true);
  const { skipped, completedSince } = preview;
  const repaired = completedSince > 0
    ? `${count(completedSince)} left out, because the one-time job has completed since or is scheduled or running again.`
    : '';
  if (preview.done === 0 && !preview.more) {
    report({ ...preview, skipped: skipped - completedSince }, `No executions can be redelivered. ${repaired}`);
    return;
  }
  const parents = preview.affected.reduce((sum, page) => sum + (page.parents ?? 0), 0);
  const children = preview.affected.reduce((sum, page) => sum + (page.children ?? 0), 0);
  await confirmAction({
    title: `Redeliver ${amount(preview, 'execution')}?`,
    text: html`
      ${subject}
      <${Affected} pages=${preview.affected} />
      ${warningsOf(preview)}
      ${hints}
      ${fanOutHints(parents, children)}
      ${preview.paused > 0 && html`<p class="notice warn">${pauseHint(preview)}</p>`}
      Each runs again with its original ID. ${repaired}
      ${skipped > completedSince && ` ${plural(skipped - completedSince, 'other execution')} will be skipped`
        + ' (such as those of a cancelled job, or after a failed predecessor).'}`,
    inputs: [
      { label: 'Resume from the last checkpoint where there is one', type: 'checkbox' },
      ...parents > 0 ? [{ label: 'Also redeliver the failed children', type: 'checkbox', value: 'on' }] : [],
    ],
    action: `Redeliver ${amount(preview, 'execution')}`,
    risky: preview.warnings.length > 0 || hints.length > 0,
    run: async (resume, withChildren) => {
      const options = { ...resume && { resume: true }, ...withChildren && { failed_children: true } };
      const totals = await send(targets, options, false).finally(onChange);
      report(totals, `${plural(totals.done, 'execution')} queued for redelivery. ${pauseHint(totals)}`.trim());
    },
  });
}

/** @type {(filter: Filter) => View} the API doesn't tell which executions were acknowledged */
const acknowledgedHint = filter => outcomesOf(filter).split(',').some(each => FAILURES.includes(each)) && html`
  <p class="notice">Acknowledged failures run again too, even if someone has done their work by hand.</p>`;

/** @type {(filter: Filter, onChange: () => void, subject?: View) => Promise<void>} takes the finished matches */
export const redeliverAll = async (filter, onChange, subject) => confirmRedeliveries(
  targetsOf(filter), onChange, html`${subject}${acknowledgedHint(filter)}`, await doubtfulHints(filter));

/** @type {(jobs: Api.Job[], onChange: () => void) => Promise<void>} redelivers failed one-time jobs */
export const redeliverJobs = (jobs, onChange) => confirmRedeliveries(jobs.map(job => ({
  path: pathOf(job, '/executions/redeliver'),
  filter: { job: job.id, status: [...FAILURES, 'skipped'].join() },
})), onChange);

/** @type {(filter: Filter, onChange: () => void, subject?: View) => Promise<void>} takes the retrying matches */
export async function retryAll(filter, onChange, subject) {
  const targets = [{ path: '/executions/retry', filter: { ...withTimeRange(filter), status: '' } }];
  const preview = await send(targets, undefined, true);
  if (preview.done === 0 && !preview.more) {
    report(preview, 'No executions are waiting for a retry.');
    return;
  }
  await confirmAction({
    title: `Retry ${amount(preview, 'execution')} now?`,
    text: html`
      ${subject}
      <${Affected} pages=${preview.affected} />
      ${warningsOf(preview)}
      Each starts its next attempt without waiting for the backoff. Queue limits still apply.`,
    action: `Retry ${amount(preview, 'execution')}`,
    run: async () => {
      const totals = await send(targets, undefined, false).finally(onChange);
      report(totals, `${plural(totals.done, 'execution')} retried.`);
    },
  });
}
