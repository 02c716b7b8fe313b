// The state of the job form, and its translation to job fields.
import { compact, indent } from './json-text.js';
import { BROWSER_ZONE } from './time.js';
import { instantOf, invalidTimeMessage, timeValue } from './time-input.js';

/**
 * @typedef {Map<string, string>} Fields job fields by name, each as JSON text; the text "null" removes a field
 *
 * @typedef {object} Draft the form's inputs; it also has a string property for each of TEXT_FIELDS
 * @property {string} kind the field that holds the schedule
 * @property {import('./time-input.js').TimeValue} time for a one-time job
 * @property {string} expression for a recurring job
 * @property {string} time_zone
 * @property {string} exclude_calendars
 * @property {string} payload
 * @property {import('./label-editor.js').Label[]} labels
 */

export const KINDS = [['timestamp', 'Once'], ['cron_expression', 'Cron'], ['interval', 'Interval'], ['rrule', 'Rule']];
const TEXT_FIELDS = ['id', 'name', 'webhook_url', 'webhook_method', 'queue', 'description', 'payload_base64'];
export const FORM_FIELDS = [
  ...TEXT_FIELDS, ...KINDS.map(([kind]) => kind), 'time_zone', 'exclude_calendars', 'payload', 'labels',
];

/** Fields whose meaning depends on the kind of schedule. */
const SCHEDULE_DETAILS = ['anchor', 'cron_dialect', 'dst_gap', 'dst_overlap'];
const RECURRING_ONLY = [
  'time_zone', 'start_date', 'last_date', 'max_occurrences', 'exclude_calendars', 'exclude', 'pause_after_failures',
];
const NEEDS_URL = ['webhook_method', 'webhook_headers', 'webhook_body', 'payload_base64'];

/** @type {() => Date} ten minutes from now, in whole seconds */
export const defaultTime = () => new Date((Math.floor(Date.now() / 1_000) + 600) * 1_000);

/** Invalid input that the form detects itself. It has the same `errors` as an ApiError. */
export class FieldError extends Error {
  /**
   * @param {string} field
   * @param {string} detail
   */
  constructor(field, detail) {
    super(detail);
    this.errors = [{ pointer: `/${field}`, detail }];
  }
}

/** @type {(settings: Fields) => Draft} */
export function draftOf(settings) {
  const value = name => JSON.parse(settings.get(name) ?? 'null');
  const [kind] = KINDS.find(([name]) => settings.has(name)) || KINDS[0];
  const once = kind === 'timestamp';
  return {
    ...Object.fromEntries(TEXT_FIELDS.map(name => [name, value(name) ?? ''])),
    webhook_method: value('webhook_method') ?? 'POST',
    kind,
    time: timeValue(value('timestamp') ?? defaultTime(), BROWSER_ZONE),
    expression: once ? '' : value(kind),
    time_zone: value('time_zone') ?? (once ? BROWSER_ZONE : 'UTC'),
    exclude_calendars: (value('exclude_calendars') ?? []).join(' '),
    payload: indent(settings.get('payload') ?? ''),
    labels: Object.entries(value('labels') ?? {}).map(([key, text]) => ({ key, value: text })),
  };
}

/** @type {(draft: Draft) => string} */
function scheduleJson(draft) {
  if (draft.kind !== 'timestamp') {
    return JSON.stringify(draft.expression.trim());
  }
  const instant = instantOf(draft.time, BROWSER_ZONE);
  if (!instant) {
    throw new FieldError('timestamp', invalidTimeMessage(draft.time, BROWSER_ZONE));
  }
  return JSON.stringify(instant);
}

/** @type {(text: string) => string} */
function payloadJson(text) {
  if (!text.trim()) {
    return 'null';
  }
  try {
    JSON.parse(text);
  } catch (error) {
    throw new FieldError('payload', `The payload is not valid JSON: ${error.message}`);
  }
  return compact(text);
}

/** @type {(labels: import('./label-editor.js').Label[]) => string} */
function labelsJson(labels) {
  const values = new Map();
  for (const label of labels.filter(({ key, value }) => key.trim() || value)) {
    const key = label.key.trim();
    if (!key) {
      throw new FieldError('labels', `The label with the value "${label.value}" needs a key.`);
    }
    if (values.has(key)) {
      throw new FieldError('labels', `The label key "${key}" is used twice.`);
    }
    values.set(key, label.value);
  }
  return values.size > 0 ? JSON.stringify(Object.fromEntries(values)) : 'null';
}

/**
 * Returns every field that the form shows.
 * @type {(draft: Draft) => Fields}
 * @throws {FieldError}
 */
function fieldsOf(draft) {
  const textJson = name => JSON.stringify(draft[name].trim() || null);
  const fields = new Map(TEXT_FIELDS.map(name => [name, textJson(name)]));
  fields.set(draft.kind, scheduleJson(draft));
  fields.set('payload', payloadJson(draft.payload));
  fields.set('labels', labelsJson(draft.labels));
  if (!draft.webhook_url.trim()) {
    fields.delete('webhook_method');
  }
  if (draft.kind !== 'timestamp') {
    const calendars = draft.exclude_calendars.split(/[\s,]+/).filter(Boolean);
    fields.set('exclude_calendars', JSON.stringify(calendars.length > 0 ? calendars : null));
    fields.set('time_zone', textJson('time_zone'));
  }
  return fields;
}

/**
 * Returns the stored fields that can't be kept because the user changed the schedule or removed the URL.
 * @type {(settings: Fields, draft: Draft) => string[]}
 */
export function obsoleteFields(settings, draft) {
  const names = draft.webhook_url.trim() ? [] : ['webhook_url', ...NEEDS_URL];
  if (!settings.has(draft.kind)) {
    names.push(...KINDS.map(([kind]) => kind), ...SCHEDULE_DETAILS);
    names.push(...(draft.kind === 'timestamp' ? RECURRING_ONLY : []));
  }
  // The server stores a rule's DTSTART as the anchor, so a new DTSTART replaces it.
  if (draft.kind === 'rrule' && /DTSTART/i.test(draft.expression)) {
    names.push('anchor');
  }
  return names.filter(name => settings.has(name));
}

/**
 * Returns the fields that the user changed. The inputs can't represent every stored value (milliseconds, for
 * example), so the draft is compared with an unedited draft of the same job, not with the job itself.
 * @type {(settings: Fields, draft: Draft) => Fields}
 * @throws {FieldError}
 */
export function changedFields(settings, draft) {
  const unedited = settings.size > 0 ? fieldsOf(draftOf(settings)) : new Map();
  const changes = new Map([...fieldsOf(draft)].filter(([name, json]) => json !== (unedited.get(name) ?? 'null')));
  obsoleteFields(settings, draft).forEach(name => changes.set(name, 'null'));
  return changes;
}

/**
 * Merges a concurrent change into the form: edited inputs keep the user's text, and the others get the new values.
 * @type {(draft: Draft, before: Fields, after: Fields) => Draft}
 */
export function rebase(draft, before, after) {
  const [unedited, latest] = [draftOf(before), draftOf(after)];
  const changes = changedFields(before, draft);
  const merged = { ...latest };
  for (const name of [...TEXT_FIELDS, 'time_zone', 'exclude_calendars', 'payload']) {
    if (draft[name] !== unedited[name]) {
      merged[name] = draft[name];
    }
  }
  if (changes.has(draft.kind)) {
    Object.assign(merged, { kind: draft.kind, time: draft.time, expression: draft.expression });
  }
  const byKey = ({ labels }) => new Map(labels.map(({ key, value }) => [key.trim(), value]));
  const [mine, original, labels] = [byKey(draft), byKey(unedited), byKey(latest)];
  for (const key of new Set([...original.keys(), ...mine.keys()])) {
    if (!mine.has(key)) {
      labels.delete(key);
    } else if (mine.get(key) !== original.get(key)) {
      labels.set(key, mine.get(key));
    }
  }
  return { ...merged, labels: [...labels].map(([key, value]) => ({ key, value })) };
}
