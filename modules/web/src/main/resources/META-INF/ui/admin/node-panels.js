// The storage, certificates and time zone data of the node that serves the dashboard.
import { html, useState } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { facts, Progress, table } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { Empty, loaded, Panel } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { post } from '../lib/api.js';
import { byteSize, count, dateTime, percent, plural, relative } from '../lib/format.js';
import { jobLink, query } from '../lib/links.js';
import { DEFAULT, link } from '../lib/namespace.js';

const CERTIFICATE_WARNING_MS = 14 * 86_400_000;

/** @type {(cluster: Api.Cluster) => View} */
const nodeName = cluster => html`<small>Node ${cluster.node_id}</small>`;

/** @param {{cluster: Api.Cluster}} props */
export function StoragePanel({ cluster }) {
  const { bytes, wal_bytes: walBytes, disk_used: used, disk_limit: limit, full } = cluster.storage ?? {};
  return html`
    <${Panel} title="Storage" actions=${nodeName(cluster)}>
      ${full && html`<p class="notice bad" role="alert">The disk has reached its limit, so new jobs are rejected.</p>`}
      ${facts([
        ['Jobs', count(cluster.job_count)],
        ['Database', bytes !== undefined && byteSize(bytes)],
        ['Write-ahead log', walBytes !== undefined && byteSize(walBytes)],
        ['Disk in use', used !== undefined && html`<${Progress} label="Disk in use" fraction=${used} bad=${full} />`],
        ['Disk limit', limit !== undefined && percent(limit)],
      ])}
      <p><a href="#/namespaces">Storage by namespace</a></p>
    <//>`;
}

/** @type {(notAfter: string) => View} */
function expiry(notAfter) {
  const left = Date.parse(notAfter) - Date.now();
  const color = left < 0 ? 'bad' : left < CERTIFICATE_WARNING_MS ? 'warn' : 'good';
  return html`
    <span class="state ${color}">${left < 0 && 'Expired '}${relative(notAfter)}</span>
    <div class="sub">${dateTime(notAfter)}</div>`;
}

/** @param {{cluster: Api.Cluster}} props */
export const CertificatePanel = ({ cluster }) => html`
  <${Panel} title="Certificates" flush actions=${nodeName(cluster)}>
    ${!cluster.certificates?.length ? html`
      <${Empty}>This node has no TLS certificates.<//>` : table(cluster.certificates, [
      {
        label: 'Certificate',
        class: 'lead',
        cell: each => html`<bdi class="main">${each.subject}</bdi><div class="sub">${each.role}</div>`,
      },
      { label: 'Expires', class: 'tight', cell: each => expiry(each.not_after) },
    ])}
  <//>`;

/** @param {{cluster: Api.Cluster, can: Rights}} props */
export function TimeZonePanel({ cluster, can }) {
  const [checking, setChecking] = useState(false);
  return html`
    <${Panel} title="Time zone data" flush actions=${nodeName(cluster)}>
      <div class="body row">
        <span class="grow">Version ${cluster.zone_data}</span>
        ${can.manage && !checking && html`<button onClick=${() => setChecking(true)}>Find affected jobs</button>`}
      </div>
      ${checking && html`<${ZoneImpact} />`}
    <//>`;
}

/** Lists the jobs whose next execution was computed with other time zone rules. */
function ZoneImpact() {
  const { source, pager } = usePages('/admin/tz-impact', 'jobs', { size: 10 });
  const apply = () => confirmAction({
    title: 'Reschedule all affected jobs?',
    text: 'Their next executions move to the times that this node\'s time zone data gives.',
    action: 'Reschedule',
    run: async () => {
      let moved = 0;
      let cursor;
      do {
        /** @type {Api.ZoneImpact} */
        const page = await post(`/admin/tz-impact/apply${query({ cursor })}`);
        moved += page.jobs.filter(job => job.rescheduled).length;
        cursor = page.next_cursor;
      } while (cursor);
      toast(`${plural(moved, 'job')} rescheduled.`);
      source.reload();
    },
  });
  /** @param {Api.ZoneImpactJob[]} jobs */
  const list = jobs => table(jobs, [
    {
      label: 'Job',
      class: 'lead',
      cell: job => html`
        <a class="main" href=${link(job.namespace ?? DEFAULT, jobLink(job.job_id))}>${job.job_id}</a>
        <div class="sub">${job.time_zone}${!job.zone_known && ' (unknown zone)'}</div>`,
    },
    { label: 'Stored time', cell: job => job.next_due && dateTime(job.next_due.scheduled_at) },
    { label: 'New time', cell: job => job.due_here && dateTime(job.due_here.scheduled_at) },
  ]);
  return html`
    ${loaded(source, ({ items, next }) => items.length > 0
      ? html`${list(items)}<div class="pager"><${ActionButton} run=${apply}>Reschedule all<//></div>`
      : html`<${Empty}>${next ? 'No affected jobs so far.' : 'Every job\'s next execution matches this version.'}<//>`)}
    ${pager}`;
}
