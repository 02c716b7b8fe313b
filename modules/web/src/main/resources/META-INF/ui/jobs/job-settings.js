// Shows all settings of a job, in the order of the job form.
import { html } from '../standalone.module.js';
import { CodeBlock } from '../components/controls.js';
import { facts, muted } from '../components/data.js';
import { codecName } from '../forms/field-values.js';
import { FIELD_ORDER } from '../job-form/job-layout.js';
import { count, dateTime, duration, humanize } from '../lib/format.js';
import { indent, memberList } from '../lib/json-text.js';
import { jobLink, query, queuePath } from '../lib/links.js';
import { describeRule } from './notifications.js';
import { describeSchedule } from './schedule-text.js';

/** @import { Field } from '../forms/field-values.js' */

/** These are part of the page's title or of another row. */
const SHOWN_ELSEWHERE = ['id', 'name', 'timestamp', 'interval', 'fixed_delay', 'manual', 'webhook_method'];
const MAX_LISTED_JOBS = 20;

/** @type {Record<string, (value: any, job: Api.Job) => View>} fields with their own presentation */
const VIEWS = {
  cron_expression: expression => html`<code>${expression}</code>`,
  rrule: rule => html`<code>${rule}</code>`,
  webhook_url: (url, job) => html`<code>${job.webhook_method} ${url}</code>`,
  handler: (handler, { queue }) => html`<a href="#/handlers${query({ queue, handler })}">${handler}</a>`,
  queue: name => html`<a href="#${queuePath(name)}">${name}</a>`,
  after: (/** @type {string[]} */ ids) => html`
    ${ids.slice(0, MAX_LISTED_JOBS).map(id => html`<a class="tag" href=${jobLink(id)}>${id}</a>`)}
    ${ids.length > MAX_LISTED_JOBS && `and ${count(ids.length - MAX_LISTED_JOBS)} more`}`,
  exclude_calendars: (/** @type {string[]} */ names) =>
    names.map(name => html`<a class="tag" href="#/calendars/${encodeURIComponent(name)}">${name}</a>`),
  labels: labels => Object.entries(labels).map(([key, value]) => html`
    <a class="tag" href="#/jobs${query({ label: `${key}:${value}` })}">${key}:${value}</a>`),
  on_failure: rule => describeRule(rule),
  on_success: rule => describeRule(rule),
};

/** @type {(field: Field|undefined, json: string, zone: string) => View} */
function valueView(field, json, zone) {
  const value = JSON.parse(json);
  switch (field ? codecName(field) : 'json') {
    case 'text':
      if (field?.type === 'base64') {
        return html`<${CodeBlock} text=${value} label="the binary payload" />`;
      }
      return field?.type === 'duration' ? duration(value) : html`<bdi>${value}</bdi>`;
    case 'number':
      return json;
    case 'boolean':
      return value ? 'Yes' : 'No';
    case 'time':
      return html`<time datetime=${value} title=${value}>${dateTime(value, zone, true)}</time>`;
    case 'words':
      return value.join(', ');
    case 'pairs':
      return Object.entries(value).map(([name, text]) => html`<div><code>${name}: ${text}</code></div>`);
    case 'object':
      return memberList(json).map(([name, member]) => {
        const inner = field?.fields?.find(each => each.name === name);
        return html`<div>${muted(`${inner?.label ?? humanize(name)}:`)} ${valueView(inner, member, zone)}</div>`;
      });
    default:
      return html`<${CodeBlock} text=${indent(json)} label="the ${field?.name ?? 'value'}" />`;
  }
}

/** @type {(job: Api.Job, summary?: string) => View} */
const retryOutlook = (job, summary) => html`
  <div>${summary}</div>
  ${job.type !== 'one_time' && !job.manual && job.work_timeout && html`
    <div class="sub">
      Retries that end at the next scheduled time leave room for the work timeout, so a long one means fewer attempts.
    </div>`}`;

/** @param {import('./job-api.js').StoredJob & {zone: string, retries: string|undefined}} props */
export function JobSettings({ job, settings, schema, zone, retries }) {
  const names = [...new Set([...FIELD_ORDER.filter(name => settings.has(name)), ...settings.keys()])];
  /** @type {[string, View][]} */
  const rows = names.filter(name => !SHOWN_ELSEWHERE.includes(name)).map(name => {
    const json = settings.get(name) ?? 'null';
    const field = schema.fields.find(each => each.name === name);
    const view = VIEWS[name]?.(JSON.parse(json), job) ?? valueView(field, json, zone);
    return [field?.label ?? humanize(name), name === 'retry' ? html`${retryOutlook(job, retries)}${view}` : view];
  });
  const schedule = describeSchedule(job);
  return facts([
    ['Schedule', job.timestamp
      ? html`<span title=${job.timestamp}>Once, ${dateTime(job.timestamp, zone, true)}</span>`
      : !job.rrule && schedule !== job.cron_expression && schedule],
    ...rows,
    ['Receiver', !job.webhook_url && !settings.has('handler') && 'None'],
    ['Created', dateTime(job.created_at, zone)],
  ]);
}
