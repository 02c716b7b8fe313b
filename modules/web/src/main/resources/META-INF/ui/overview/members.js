// The status of the cluster's members, and how many more failures the cluster tolerates.
import { html } from '../standalone.module.js';
import { plural } from '../lib/format.js';

/** @type {Record<string, {label: string, color: string, problem?: string}>} */
const STATUSES = {
  up: { label: 'Up', color: 'good' },
  behind: { label: 'Far behind', color: 'warn', problem: 'is far behind the leader' },
  low_disk: { label: 'Short of disk space', color: 'warn', problem: 'is short of disk space' },
  down: { label: 'Down', color: 'bad', problem: 'is down' },
  unknown: { label: 'Unknown', color: 'calm' },
};

/** @param {Api.ClusterMember} member */
const statusOf = member => STATUSES[member.status ?? 'unknown'] ?? STATUSES.unknown;

/** @param {Api.Cluster} cluster */
export const impairedMembers = cluster => cluster.servers.filter(member => statusOf(member).problem);

/** @param {Api.Cluster} cluster */
const hasImpairedVoter = cluster => impairedMembers(cluster).some(member => member.role !== 'listener');

/** @param {{member: Api.ClusterMember}} props */
export function MemberStatus({ member }) {
  const { label, color } = statusOf(member);
  return html`<span class="state ${color}">${label}</span>`;
}

/** @type {(cluster: Api.Cluster) => string} returns an empty string for a single node, and if the answer is unknown */
export function failureTolerance(cluster) {
  const tolerance = cluster.failure_tolerance;
  if (tolerance === undefined || cluster.servers.length === 1) {
    return '';
  }
  if (hasImpairedVoter(cluster)) {
    return tolerance === 0
      ? 'One more failure would stop the cluster.'
      : `The cluster tolerates ${plural(tolerance, 'more failure')}.`;
  }
  return tolerance === 0
    ? 'The cluster needs every voter.'
    : `The cluster tolerates the failure of ${plural(tolerance, 'voter')}.`;
}

/** @param {{cluster: Api.Cluster}} props */
export function ImpairedMembersNotice({ cluster }) {
  const problems = impairedMembers(cluster).map(member => `Node ${member.id} ${statusOf(member).problem}.`);
  const isAtRisk = cluster.failure_tolerance === 0 && hasImpairedVoter(cluster);
  return html`
    <div class="live notice ${isAtRisk ? 'bad' : 'warn'}" role="alert">
      ${[...problems, failureTolerance(cluster)].join(' ')}
    </div>`;
}
