// The Cluster page: nodes, the delivery pause, storage, certificates, time zone data and backups.
import { html } from '../standalone.module.js';
import { ActionButton, CodeBlock } from '../components/controls.js';
import { table } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { loaded, Page, Panel } from '../components/page.js';
import { get, post } from '../lib/api.js';
import { count, duration, elapsed, humanize, plural } from '../lib/format.js';
import { serverUrl } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { HealthNotice, loadHealth } from '../overview/health.js';
import { MemberStatus } from '../overview/members.js';
import { pauseDeliveries } from '../shell/banners.js';
import { CertificatePanel, StoragePanel, TimeZonePanel } from './node-panels.js';

/** @type {(text: string) => string} formats an ISO 8601 duration that is usually below a second */
function lastContact(text) {
  const seconds = /^PT([\d.]+)S$/.exec(text);
  return seconds ? elapsed(Number(seconds[1]) * 1_000) : duration(text);
}

/** @param {PageProps} props */
export function ClusterPage({ can, deliveries }) {
  /** @type {Source<[Api.Cluster, Api.Health]>} */
  const source = useData(() => Promise.all([get('/debug/cluster'), loadHealth()]), [], 5);
  const content = loaded(source, ([cluster, health]) => html`
    <${HealthNotice} health=${health} cluster=${cluster} />
    <${Nodes} cluster=${cluster} can=${can} onChange=${source.reload} />
    <div class="columns">
      <div class="stack"><${StoragePanel} cluster=${cluster} /><${TimeZonePanel} cluster=${cluster} can=${can} /></div>
      <div class="stack">
        <${CertificatePanel} cluster=${cluster} />
        <${Panel} title="Backups">
          <p>This command downloads all jobs, history and settings as one file:</p>
          <${CodeBlock} text="scheduled-db backup --server ${serverUrl()}" label="the backup command" />
        <//>
      </div>
    </div>`);
  const actions = can.manage && deliveries.data?.paused === false && html`
    <${ActionButton} class="danger" run=${() => pauseDeliveries(deliveries)}>Pause deliveries<//>`;
  return html`<${Page} title="Cluster" actions=${actions}>${content}<//>`;
}

/** @param {{cluster: Api.Cluster, can: Rights, onChange: () => void}} props */
function Nodes({ cluster, can, onChange }) {
  /** @param {string} id */
  const transferLeadership = id => confirmAction({
    title: `Make ${id} the leader?`,
    text: 'New calls and writes wait during the transfer, which takes a few seconds.',
    action: 'Make leader',
    run: async () => {
      await post('/cluster/leader', { node_id: id });
      toast(`${id} is now the leader.`);
      onChange();
    },
  });
  /** @param {Api.ClusterMember} node */
  const isLeader = node => node.id === cluster.leader;
  /** @param {Api.ClusterMember} node */
  const canLead = node => node.role === 'follower' && node.status === 'up';
  const note = html`<small>Term ${cluster.term}, applied index ${count(cluster.applied_index)}</small>`;
  return html`
    <${Panel} title=${plural(cluster.servers.length, 'node')} flush actions=${note}>
      ${table(cluster.servers, [
        {
          label: 'Node',
          class: 'lead',
          cell: node => html`
            <div class="main">${node.id}</div><div class="sub">${node.http_address || node.address}</div>`,
        },
        {
          label: 'Role',
          cell: node => isLeader(node) ? html`<span class="state good">Leader</span>` : humanize(node.role),
        },
        { label: 'Status', cell: node => html`<${MemberStatus} member=${node} />` },
        {
          label: 'Lag (log entries)',
          class: 'number',
          cell: ({ match_index: index }) =>
            index === undefined ? '–' : count(Math.max(0, cluster.commit_index - index)),
        },
        {
          label: 'Last contact',
          cell: node => node.last_contact && !isLeader(node) ? `${lastContact(node.last_contact)} ago` : '–',
        },
        can.manage && {
          label: 'Actions',
          class: 'actions',
          cell: node => canLead(node) && html`
            <${ActionButton} class="plain" run=${() => transferLeadership(node.id)}>Make leader<//>`,
        },
      ], node => node.id)}
      ${cluster.failure_tolerance === undefined && html`
        <p class="note">No leader has recently reported the status of every voter.</p>`}
      ${!cluster.is_leader && cluster.leader && html`
        <p class="note">Only the leader reports replication lag. See the dashboard on ${cluster.leader}.</p>`}
    <//>`;
}
