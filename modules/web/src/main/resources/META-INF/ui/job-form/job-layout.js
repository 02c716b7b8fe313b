// Where each field appears in the job form, and for which kinds of job.

/**
 * @typedef {object} Mode
 * @property {string} schedule the field that holds the schedule
 * @property {string} target the field that says what runs the job, or `none`
 * @property {boolean} isCallback
 * @property {boolean} hasStart the recurrence rule has its own DTSTART
 */

/** @type {[field: string, label: string][]} */
export const SCHEDULES = [
  ['timestamp', 'Once'],
  ['delay', 'Delay'],
  ['cron_expression', 'Cron'],
  ['interval', 'Interval'],
  ['rrule', 'Rule'],
  ['fixed_delay', 'Fixed delay'],
  ['after', 'After jobs'],
  ['manual', 'Manual'],
];
/** @type {[field: string, label: string][]} */
export const TARGETS = [['webhook_url', 'Webhook'], ['handler', 'Worker'], ['none', 'No call']];

/** The fields that are always visible, by heading. */
export const COMMON_FIELDS = {
  identity: ['name', 'id'],
  schedule: [
    'timestamp', 'cron_expression', 'interval', 'rrule', 'fixed_delay', 'after', 'after_outcome', 'delay', 'max_delay',
    'time_zone', 'cron_dialect',
  ],
  target: ['webhook_url', 'handler', 'webhook_method', 'queue', 'webhook_headers', 'payload'],
};

/** @type {[title: string, fields: string[]][]} the collapsed sections; all remaining fields come after them */
export const SECTION_FIELDS = [
  ['Labels and description', ['labels', 'description']],
  ['Retries and timeouts', ['timeout', 'delivery', 'retry']],
  ['Long-running work', ['completion', 'work_timeout', 'heartbeat_timeout']],
  ['Authentication', ['signing_secret', 'oidc_audience', 'oauth2']],
  ['Request body', ['webhook_body', 'payload_base64']],
  ['Schedule details', [
    'start_date', 'last_date', 'anchor', 'max_occurrences', 'jitter', 'exclude_calendars', 'dst_gap', 'dst_overlap',
    'exclude', 'exclude_policy',
  ]],
  ['Misfires and concurrency', [
    'misfire_policy', 'misfire_max_age', 'worker_absence', 'overlap_policy', 'triggered_runs', 'priority',
    'concurrency_key', 'unique_key', 'unique_for', 'unique_release',
  ]],
  ['Notifications', ['pause_after_failures', 'on_failure', 'on_success']],
];

export const FIELD_ORDER = [...Object.values(COMMON_FIELDS).flat(), ...SECTION_FIELDS.flatMap(([, names]) => names)];

/** Fields whose meaning depends on the kind of schedule, so their stored values don't carry over to another kind. */
export const SCHEDULE_DETAILS = ['anchor', 'cron_dialect', 'dst_gap', 'dst_overlap'];

const ZONED = ['cron_expression', 'interval', 'rrule'];
const RECURRING = [...ZONED, 'fixed_delay'];

/** @type {Record<string, string[]>} the kinds of schedule that allow a field */
const SCHEDULES_OF = {
  ...Object.fromEntries(SCHEDULES.map(([name]) => [name, [name]])),
  delay: ['delay', 'after'],
  max_delay: ['delay'],
  unique_key: ['timestamp', 'delay'],
  unique_for: ['timestamp', 'delay'],
  unique_release: ['timestamp', 'delay'],
  after_outcome: ['after'],
  triggered_runs: ['after'],
  cron_dialect: ['cron_expression'],
  anchor: ['interval', 'rrule'],
  time_zone: ZONED,
  dst_gap: ['cron_expression', 'interval'],
  dst_overlap: ['cron_expression', 'interval'],
  start_date: RECURRING,
  last_date: RECURRING,
  max_occurrences: RECURRING,
  exclude_calendars: ZONED,
  exclude: ZONED,
  exclude_policy: ZONED,
  pause_after_failures: [...RECURRING, 'after', 'manual'],
};
const WEBHOOK_ONLY = ['payload_base64', 'signing_secret', 'oidc_audience', 'oauth2', 'timeout', 'completion'];

/** @type {(name: string, mode: Mode) => boolean} whether a job of this kind can have the field */
export function isApplicable(name, { schedule, target, isCallback, hasStart }) {
  if (name.startsWith('webhook_') || WEBHOOK_ONLY.includes(name)) {
    return target === 'webhook_url';
  }
  if (name === 'work_timeout' || name === 'heartbeat_timeout') {
    return target === 'handler' || (target === 'webhook_url' && isCallback);
  }
  if (['queue', 'priority', 'concurrency_key'].includes(name)) {
    return target !== 'none';
  }
  if (['handler', 'worker_absence', 'hold_key'].includes(name)) {
    return target === 'handler';
  }
  // The server stores a rule's DTSTART as the anchor, so a new DTSTART replaces it.
  return !(name === 'anchor' && hasStart) && (SCHEDULES_OF[name]?.includes(schedule) ?? true);
}
