// Notification rules, and warnings about notifications that could not be delivered.
import { html } from '../standalone.module.js';
import { duration, plural, relative } from '../lib/format.js';
import { jobLink } from '../lib/links.js';
import { currentNamespace, linkOf } from '../lib/namespace.js';
import { scanList } from '../lib/scan.js';

const MAX_LISTED = 3;
const MAX_LOADED = 100;
const RECENT_MS = 24 * 60 * 60_000;

/** @type {Record<string, string>} */
const SERVICES = {
  slack: 'Slack',
  teams: 'Microsoft Teams',
  discord: 'Discord',
  google_chat: 'Google Chat',
  pagerduty: 'PagerDuty',
  alertmanager: 'Alertmanager',
};

/** @param {Api.NoticeRule} rule */
export const describeRule = ({
  url, after = 1, format, headers, include_output: hasOutput, overdue_after: limit, repeat_interval: repeat,
}) => html`
  ${format && `${SERVICES[format] || format}: `}${url ? html`<code>${url}</code>` : 'The inherited URL'}${
  headers && `, with ${Object.keys(headers).join(', ')}`}${after > 1 && `, after ${after} consecutive failures`}${
  hasOutput && ', including output'}${
  limit && (limit === 'none' ? ', never overdue' : `, overdue after ${duration(limit)}`)}${
  repeat && (repeat === 'none' ? ', no reminders' : `, repeated every ${duration(repeat)}`)}`;

/**
 * Returns the newest notification jobs that failed.
 * @param {string} label a filter, as `key:value`
 * @returns {Promise<Api.Job[]>}
 */
async function loadUndelivered(label) {
  const filter = { status: 'failed,timeout', label, sort: '-created' };
  return (await scanList('/jobs', 'jobs', filter, { size: MAX_LOADED })).items;
}

/**
 * Returns the undelivered notifications about one job. Those to the server's own URL are in `default`, whichever
 * namespace they report on, so the job's ID alone is ambiguous there.
 * @type {(id: string) => Promise<Api.Job[]>}
 */
export const loadUndeliveredOf = async id => (await loadUndelivered(`notice_of:${id}`))
  .filter(job => (job.labels?.notice_namespace ?? currentNamespace()) === currentNamespace());

/** @type {() => Promise<Api.Job[]>} returns the notifications that failed within the last day */
export const loadRecentlyUndelivered = async () => (await loadUndelivered('notice:true'))
  .filter(job => Date.now() - Date.parse(job.updated_at) < RECENT_MS);

/** @param {{jobs: Api.Job[]}} props notification jobs that failed, newest first */
export const UndeliveredWarning = ({ jobs }) => jobs.length === 0 ? null : html`
  <div class="notice warn" role="status">
    <b>${jobs.length === MAX_LOADED && 'At least '}${plural(jobs.length, 'notification')} could not be delivered.</b>
    ${jobs.slice(0, MAX_LISTED).map(job => html`
      <div>
        <a href=${linkOf(job, jobLink(job.id))}><bdi>${job.name || job.id}</bdi></a>, ${relative(job.updated_at)}
      </div>`)}
  </div>`;
