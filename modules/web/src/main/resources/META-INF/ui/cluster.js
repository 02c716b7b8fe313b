// The Cluster page: nodes, the delivery pause and the audit log.
import { html } from './standalone.module.js';
import { get, post } from './api.js';
import { pauseDeliveries } from './banners.js';
import { confirm, toast } from './dialogs.js';
import { count, dateTime, duration, elapsed, plural, relative } from './format.js';
import { loadHealth } from './overview.js';
import { ActionButton, Empty, Loaded, Page, Panel } from './parts.js';
import { useData } from './use-data.js';

/** @type {(text: string) => string} formats an ISO 8601 duration that is usually below a second */
function lastContact(text) {
  const seconds = /^PT([\d.]+)S$/.exec(text);
  return seconds ? elapsed(Number(seconds[1]) * 1_000) : duration(text);
}

/** @param {import('./app.js').PageProps} props */
export function Cluster({ can, deliveries }) {
  const source = useData(() => Promise.all([get('/debug/cluster'), loadHealth()]), [], 5);
  const content = ([cluster, health]) => html`
    <${Nodes} cluster=${cluster} can=${can} onChange=${source.reload} />
    <div class="columns">
      <${ThisNode} cluster=${cluster} health=${health} />
      <${Panel} title="Backups">
        <p>Run this command on any machine that can reach the cluster:</p>
        <pre>scheduled-db backup --server ${new URL('..', location.href).href.replace(/\/$/, '')}</pre>
        <p class="muted">It downloads all jobs, history and settings as one file.</p>
      <//>
    </div>
    ${can.admin && html`<${AuditLog} />`}`;
  const actions = can.manage && deliveries.data?.paused === false && html`
    <${ActionButton} class="danger" run=${() => pauseDeliveries(deliveries)}>Pause deliveries<//>`;
  return html`<${Page} title="Cluster" actions=${actions}><${Loaded} source=${source} render=${content} /><//>`;
}

/** @param {{cluster: object, can: import('./app.js').Permissions, onChange: () => void}} props */
function Nodes({ cluster, can, onChange }) {
  const transferLeadership = id => confirm({
    title: `Make ${id} the leader?`,
    text: 'Deliveries continue during the transfer.',
    action: 'Make leader',
    run: async () => {
      await post('/cluster/leader', { node_id: id });
      toast(`${id} is now the leader.`);
      onChange();
    },
  });
  const row = ({ id, role, address, http_address: httpAddress, match_index: matchIndex, last_contact: contact }) => {
    const isLeader = id === cluster.leader;
    const lag = matchIndex === undefined ? '–' : count(Math.max(0, cluster.commit_index - matchIndex));
    return html`
      <tr>
        <td><div class="main">${id}</div><div class="sub">${httpAddress || address}</div></td>
        <td>${isLeader ? html`<span class="state good">leader</span>` : role}</td>
        <td class="number">${lag}</td>
        <td>${contact && !isLeader ? `${lastContact(contact)} ago` : '–'}</td>
        <td class="tight">${can.admin && !isLeader && html`
          <${ActionButton} class="plain" run=${() => transferLeadership(id)}>Make leader<//>`}</td>
      </tr>`;
  };
  return html`
    <${Panel} title=${plural(cluster.servers.length, 'node')} flush>
      <div class="scroll"><table>
        <thead><tr>
          <th>Node</th><th>Role</th><th class="number">Lag (log entries)</th><th>Last contact</th><td></td>
        </tr></thead>
        <tbody>${cluster.servers.map(row)}</tbody>
      </table></div>
      ${!cluster.is_leader && cluster.leader && html`
        <p class="note">Only the leader reports replication lag. See the dashboard on ${cluster.leader}.</p>`}
    <//>`;
}

/** @param {{cluster: object, health: object}} props */
const ThisNode = ({ cluster, health }) => html`
  <${Panel} title="This node">
    <dl class="facts">
      <dt>Name</dt><dd>${cluster.node_id}</dd>
      <dt>Status</dt>
      <dd>${health.status === 'ok'
        ? html`<span class="state good">Ready</span>`
        : html`<span class="state bad">Not ready</span>`}</dd>
      <dt>Storage</dt>
      <dd>${count(Math.round((health.storage?.bytes || 0) / 1_048_576))} MiB, ${plural(cluster.job_count, 'job')}</dd>
      <dt>Raft log</dt><dd>term ${cluster.term}, applied index ${count(cluster.applied_index)}</dd>
      <dt>Time zone data</dt><dd>${cluster.zone_data}</dd>
    </dl>
  <//>`;

function AuditLog() {
  const source = useData(() => get('/audit?limit=50'), []);
  const records = source.data?.records;
  return html`
    <${Panel} title="Audit log" flush>
      ${!records && html`<${Loaded} source=${source} />`}
      ${records?.length === 0 && html`<${Empty}>No records.<//>`}
      ${records?.length > 0 && html`
        <div class="scroll"><table>
          <thead><tr><th>Time</th><th>Actor</th><th>Action</th><th>Result</th></tr></thead>
          <tbody>${records.map(record => html`
            <tr>
              <td class="tight" title=${dateTime(record.at, undefined, true)}>${relative(record.at)}</td>
              <td>${record.actor}<div class="sub">${record.address}</div></td>
              <td><code>${record.action}</code> ${record.subject}</td>
              <td class="tight">${record.result}${record.count > 1 && ` (${count(record.count)})`}</td>
            </tr>`)}</tbody>
        </table></div>`}
    <//>`;
}
