// The banners above every page: connection loss, open access, the cluster-wide delivery pause and a storage hold.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { ApiError, post } from '../lib/api.js';
import { useConnection } from '../lib/connection.js';
import { timeOfDay } from '../lib/format.js';

/** @typedef {Source<Api.Deliveries>} Deliveries */

/** @param {{heartbeatError?: Error}} props */
export function ConnectionBanner({ heartbeatError }) {
  const { lostAt } = useConnection();
  if (lostAt) {
    return html`
      <div class="notice bad banner" role="alert">
        <b>No connection to the server since ${timeOfDay(lostAt)}.</b> Reconnecting automatically.
      </div>`;
  }
  // The node responds but can't serve reads, for example because the cluster has no leader.
  return heartbeatError instanceof ApiError && heartbeatError.status >= 500 ? html`
    <div class="notice bad banner" role="alert">
      <b>The server can't handle requests, so this page may be out of date.</b> Cause: ${heartbeatError.message}
    </div>` : null;
}

/** @param {{user: User}} props */
export function OpenAccessBanner({ user }) {
  const setting = user.auth === 'optional' ? 'AUTH=required' : 'ADMIN_KEY_FILE';
  return user.open_to_network ? html`
    <div class="notice warn" role="note">
      <b>This node is open to the network.</b> Anyone who can reach its port can read, create and delete jobs.
      Set <code>${setting}</code> to require API keys.
    </div>` : null;
}

/** @param {{deliveries: Deliveries, can: Rights}} props */
export function DeliveryPauseBanner({ deliveries, can }) {
  const { paused, paused_at: pausedAt, reason } = deliveries.data || {};
  return paused ? html`
    <div class="notice warn row" role="status">
      <span class="grow">
        <b>Deliveries are paused for the whole cluster</b>${pausedAt && ` since ${timeOfDay(pausedAt)}`}.
        ${reason && html` Reason: <bdi>${reason}</bdi>`}
      </span>
      ${can.manage && html`<${ActionButton} run=${() => resumeDeliveries(deliveries)}>Resume deliveries<//>`}
    </div>` : null;
}

/** @param {{deliveries: Deliveries}} props */
export function StorageHoldBanner({ deliveries }) {
  const since = deliveries.data?.storage_hold_since;
  return since ? html`
    <div class="notice bad" role="alert">
      <b>Executions have been held since ${timeOfDay(since)}, because a disk is nearly full.</b> They continue
      when space is freed, and none is missed. Delete jobs, or enlarge the volume.
    </div>` : null;
}

/** @type {(deliveries: Deliveries) => Promise<void>} */
export const pauseDeliveries = deliveries => confirmAction({
  title: 'Pause deliveries for the whole cluster?',
  text: 'No new calls start, in any namespace, until you resume. Calls in flight finish, and the API stays available.',
  inputs: [{ label: 'Reason (optional)' }],
  action: 'Pause deliveries',
  run: async reason => {
    await post('/deliveries/pause', reason.trim() ? { reason } : {});
    deliveries.reload();
  },
});

/** @type {(deliveries: Deliveries) => Promise<void>} */
const resumeDeliveries = deliveries => confirmAction({
  title: 'Resume deliveries?',
  text: 'Executions that became due during the pause are handled according to each job\'s misfire policy.',
  action: 'Resume deliveries',
  run: async () => {
    await post('/deliveries/resume');
    toast('Deliveries were resumed.');
    deliveries.reload();
  },
});
