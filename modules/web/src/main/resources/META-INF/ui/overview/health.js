// The health of the node that serves the dashboard, and of its cluster.
import { html } from '../standalone.module.js';
import { ApiError, get } from '../lib/api.js';
import { failureTolerance, impairedMembers, ImpairedMembersNotice } from './members.js';

/** @returns {Promise<Api.Health>} the response of GET /health, which has status 503 on an unhealthy node */
export const loadHealth = () => get('/health').catch(error =>
  error instanceof ApiError ? { ...error.problem, status: 'unhealthy' } : Promise.reject(error));

/** @param {{health: Api.Health, cluster?: Api.Cluster}} props `cluster` is absent if the user may not see it */
export function HealthNotice({ health: { status, node_id: node, leader, trouble, waiting_for: waitingFor }, cluster }) {
  const members = cluster && impairedMembers(cluster).length > 0
    && html`<${ImpairedMembersNotice} cluster=${cluster} />`;
  if (status === 'ok' && !trouble && !waitingFor) {
    const tolerance = cluster && failureTolerance(cluster);
    return members || html`
      <div class="live state good wrap">
        Node ${node} is healthy.${leader && ` The cluster's leader is ${leader}.`}${tolerance && ` ${tolerance}`}
      </div>`;
  }
  return html`
    <div class="stack">
      <div class="live notice bad" role="alert">
        ${trouble || (waitingFor ? `Node ${node} is waiting: ${waitingFor}` : `Node ${node} is not ready.`)}
      </div>
      ${members}
    </div>`;
}
