// The job's fields, as the server defines them. A field that the server adds appears in the dashboard by itself.
import { noticeMembers, OAUTH_MEMBERS } from '../forms/object-fields.js';
import { get } from '../lib/api.js';

/**
 * @import { Field } from '../forms/field-values.js'
 * @typedef {{fields: Field[], readOnly: readonly string[]}} JobSchema
 */

/** @type {Record<string, Partial<Field>>} how fields are presented, by path, where the name and type aren't enough */
const PRESENTATION = {
  id: { label: 'ID', placeholder: 'Generated if empty' },
  timestamp: { label: 'When', wide: true },
  delay: { placeholder: '30s, 15m or 2h' },
  cron_expression: { placeholder: 'minute hour day month weekday: 0 9 * * MON-FRI', mono: true, wide: true },
  interval: { placeholder: '15m, 2h, or P1D for the same time each day', wide: true },
  // A rule can have several lines (DTSTART and RRULE), which a single-line input would join.
  rrule: { label: 'Recurrence rule', placeholder: 'FREQ=WEEKLY;BYDAY=MO,TH;BYHOUR=9', mono: true, multiline: true },
  fixed_delay: { placeholder: 'The time between the end of one execution and the next, such as 5m', wide: true },
  after: { label: 'After these jobs', placeholder: 'export-orders export-customers', wide: true },
  after_outcome: { label: 'Required outcome' },
  time_zone: { suggestions: ['UTC', ...Intl.supportedValuesOf('timeZone')] },
  dst_gap: { label: 'Times that DST skips' },
  dst_overlap: { label: 'Times that DST repeats' },
  max_occurrences: { label: 'Max executions' },
  exclude_calendars: { label: 'Exclusion calendars', placeholder: 'holidays maintenance' },
  exclude: { label: 'Inline exclusions', placeholder: '{"weekdays": ["saturday", "sunday"]}' },
  exclude_policy: { label: 'Excluded times' },
  webhook_url: { label: 'URL to call', placeholder: 'https://example.com/hook' },
  webhook_method: { label: 'Method', choices: ['POST', 'GET', 'PUT', 'PATCH', 'DELETE', 'HEAD'] },
  webhook_headers: { label: 'Headers' },
  webhook_body: { label: 'Body format' },
  payload: { placeholder: '{"order": 42}' },
  payload_base64: { label: 'Binary payload (base64)' },
  oidc_audience: { label: 'OIDC audience', mono: true },
  oauth2: { label: 'OAuth 2.0' },
  retry: { label: 'Retry policy' },
  'retry.on': { label: 'Retry on', placeholder: 'default 409 500-504' },
  'retry.jitter': { label: 'Backoff jitter' },
  'retry.until_next_execution': { label: 'Stop at the next execution' },
  'retry.after_shutdown': { label: 'Repeat after a worker\'s shutdown' },
  delivery: { label: 'Delivery guarantee' },
  description: { multiline: true },
};

/** @type {(described: Api.JobSchemaField) => Field} */
function fieldOf({ group, has_threshold: hasThreshold, ...field }) {
  const fields = { notice: noticeMembers(Boolean(hasThreshold)), oauth2: OAUTH_MEMBERS }[String(field.type)];
  const presentation = PRESENTATION[group ? `${group}.${field.name}` : field.name];
  return { ...field, ...(fields && { type: 'object', fields }), ...presentation };
}

/** @type {(response: Api.JobSchema) => JobSchema} */
function schemaOf(response) {
  /** @type {Map<string, Field>} */
  const fields = new Map();
  for (const described of response.fields) {
    const { name, group } = described;
    if (group) {
      const siblings = fields.get(group)?.fields ?? [];
      const object = { name: group, type: 'object', ...PRESENTATION[group] };
      fields.set(group, { ...object, fields: [...siblings, fieldOf(described)] });
    } else {
      fields.set(name, fieldOf(described));
    }
  }
  // The type follows from the schedule.
  fields.delete('type');
  return { fields: [...fields.values()], readOnly: [...response.read_only, 'type'] };
}

/** @type {JobSchema|undefined} */
let cached;

/** @returns {Promise<JobSchema>} */
export async function loadJobSchema() {
  cached ??= schemaOf(await get('/job-schema'));
  return cached;
}
