// The health of the node that serves the dashboard.
import { html } from '../standalone.module.js';
import { ApiError, get } from '../lib/api.js';

/** @returns {Promise<Api.Health>} the response of GET /health, which has status 503 on an unhealthy node */
export const loadHealth = () => get('/health').catch(error =>
  error instanceof ApiError ? { ...error.problem, status: 'unhealthy' } : Promise.reject(error));

/** @param {{health: Api.Health}} props */
export function HealthNotice({ health: { status, node_id: node, leader, trouble, waiting_for: waitingFor } }) {
  if (status === 'ok' && !trouble && !waitingFor) {
    return html`
      <div class="live state good wrap">
        Node ${node} is healthy.${leader && ` The cluster's leader is ${leader}.`}
      </div>`;
  }
  return html`
    <div class="live notice bad" role="alert">
      ${trouble || (waitingFor ? `Node ${node} is waiting: ${waitingFor}` : `Node ${node} is not ready.`)}
    </div>`;
}
