// The banners above every page: connection loss and the cluster-wide delivery pause.
import { html } from './standalone.module.js';
import { post } from './api.js';
import { useConnection } from './connection.js';
import { confirm, toast } from './dialogs.js';
import { timeOfDay } from './format.js';
import { ActionButton } from './parts.js';

/** @typedef {import('./use-data.js').Source<{paused: boolean, paused_at?: string, reason?: string}>} Deliveries */

/** @param {{heartbeatError?: Error & {status?: number}}} props */
export function ConnectionBanner({ heartbeatError }) {
  const { lostAt } = useConnection();
  if (lostAt) {
    return html`
      <div class="notice bad banner" role="alert">
        <b>No connection to the server since ${timeOfDay(lostAt)}.</b> Reconnecting automatically.
      </div>`;
  }
  // The node responds but can't serve reads, for example because the cluster has no leader.
  return heartbeatError?.status >= 500 ? html`
    <div class="notice bad banner" role="alert">
      <b>The server can't handle requests, so this page may be out of date.</b> Cause: ${heartbeatError.message}
    </div>` : null;
}

/** @param {{deliveries: Deliveries, can: import('./app.js').Permissions}} props */
export function DeliveryPauseBanner({ deliveries, can }) {
  const { paused, paused_at: pausedAt, reason } = deliveries.data || {};
  return paused ? html`
    <div class="notice warn row" role="status">
      <span class="grow">
        <b>Deliveries are paused for the whole cluster</b> since ${timeOfDay(pausedAt)}.
        ${reason && html` Reason: <bdi>${reason}</bdi>`}
      </span>
      ${can.manage && html`<${ActionButton} run=${() => resumeDeliveries(deliveries)}>Resume deliveries<//>`}
    </div>` : null;
}

/** @type {(deliveries: Deliveries) => Promise<void>} */
export const pauseDeliveries = deliveries => confirm({
  title: 'Pause deliveries for the whole cluster?',
  text: 'No new calls start, in any namespace, until you resume. Calls in flight finish, and the API stays available.',
  input: { label: 'Reason (optional)' },
  action: 'Pause deliveries',
  run: async reason => {
    await post('/deliveries/pause', reason.trim() ? { reason } : {});
    deliveries.reload();
  },
});

/** @type {(deliveries: Deliveries) => Promise<void>} */
const resumeDeliveries = deliveries => confirm({
  title: 'Resume deliveries?',
  text: 'Executions that became due during the pause are handled according to each job\'s misfire policy.',
  action: 'Resume deliveries',
  run: async () => {
    await post('/deliveries/resume');
    toast('Deliveries were resumed.');
    deliveries.reload();
  },
});
