// Open leases: attempts that a worker or a callback receiver is working on.
import { html } from '../standalone.module.js';
import { CodeBlock } from '../components/controls.js';
import { facts, muted, Progress, relativeTime, table } from '../components/data.js';
import { JobSummary } from '../components/job-summary.js';
import { Panel } from '../components/page.js';
import { getIfAllowed } from '../lib/api.js';
import { executionLink, query, queuePath } from '../lib/links.js';

const MAX_LOADED = 100;

/** @type {(filter: Filter) => Promise<Api.Lease[]>} a key that is restricted by labels can't list any */
export const loadLeases = filter =>
  getIfAllowed(`/leases${query({ ...filter, limit: MAX_LOADED })}`).then(page => page?.leases ?? []);

/** @type {(lease: Api.Lease) => View} */
const progressOf = ({ progress, message, stop }) => html`
  ${progress !== undefined && html`<${Progress} label="Progress" fraction=${progress} />`}
  ${message && html`<div class="sub"><bdi>${message}</bdi></div>`}
  ${progress === undefined && !message && muted('Not reported')}
  ${stop && html`<div class="state warn wrap">Asked to stop (${stop})</div>`}`;

/** @param {{lease: Api.Lease, log?: string[]}} props */
export const LeasePanel = ({ lease, log }) => html`
  <${Panel} title="Lease">${facts([
    ['Progress', progressOf(lease)],
    ['Worker', lease.worker && html`<bdi>${lease.worker}</bdi>`],
    ['Handler', lease.handler],
    ['Queue', lease.queue && html`<a href="#${queuePath(lease.queue)}">${lease.queue}</a>`],
    ['Started', relativeTime(lease.leased_at)],
    ['Last heartbeat', lease.heartbeat_at ? relativeTime(lease.heartbeat_at) : 'None yet'],
    ['Expires', relativeTime(lease.expires_at)],
    ['Log', log && html`<${CodeBlock} text=${log.join('\n')} label="the current log" showsEnd />`],
  ])}<//>`;

/** @param {{leases: Api.Lease[]}} props */
export const LeaseTable = ({ leases }) => table(leases, [
  {
    label: 'Execution',
    class: 'lead job',
    cell: lease => html`
      <${JobSummary} id=${lease.job_id} handler=${lease.handler}
        href=${executionLink(lease.job_id, lease.scheduled_at)} />
      <div class="sub">Attempt ${lease.attempt}</div>`,
  },
  { label: 'Progress', class: 'text', cell: progressOf },
  { label: 'Worker', cell: lease => lease.worker ?? muted(lease.handler ? 'Unnamed' : 'Callback') },
  { label: 'Started', cell: lease => relativeTime(lease.leased_at) },
  { label: 'Last heartbeat', cell: lease => lease.heartbeat_at && relativeTime(lease.heartbeat_at) },
  { label: 'Expires', cell: lease => relativeTime(lease.expires_at) },
], lease => lease.execution_id);
