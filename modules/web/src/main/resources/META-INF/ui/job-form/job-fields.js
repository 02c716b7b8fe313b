// The inputs of the job form: the common fields first, and the others in collapsed sections.
import { html } from '../standalone.module.js';
import { Tabs } from '../components/controls.js';
import { FieldList, FieldSection } from '../forms/field-list.js';
import { describeCron } from '../jobs/schedule-text.js';
import { get } from '../lib/api.js';
import { useData } from '../lib/use-data.js';
import { textOf, visibleFields, withSchedule } from './job-draft.js';
import { COMMON_FIELDS, FIELD_ORDER, SCHEDULES, SECTION_FIELDS, TARGETS } from './job-layout.js';

/** @type {Record<string, View>} by the title of a section */
const SECTION_NOTES = {
  'Retries and timeouts': html`
    <small class="wide">
      By default, a job gets 14 attempts over up to three days. The preview shows the result of your changes.
    </small>`,
  Authentication: html`
    <small class="wide">
      For a password or token, store a <a href="#/secrets" target="_blank">secret</a> and add a header such as${' '}
      <code>Authorization: Bearer {secret:NAME}</code>.
    </small>`,
};

/** @type {Record<string, string>} by the kind of schedule or target */
const KIND_NOTES = {
  manual: 'The job has no schedule. It runs only when you trigger it.',
  handler: 'A worker fetches each execution from the queue and runs the handler of this name.',
  none: 'The job makes no call, and each execution completes as soon as it is due.',
};

/**
 * Returns existing names to suggest, by field. The form also works without them.
 * @param {User} user a restricted key can't list secrets, and the denied request would be audited
 * @returns {Record<string, string[]>}
 */
function useSuggestions(user) {
  /** @type {(kind: string) => Promise<string[]>} */
  const names = kind => get(`/${kind}?limit=200`)
    .then(page => page[kind].map((/** @type {{name: string}} */ each) => each.name), () => []);
  const load = async () => ({ queue: await names('queues'), signing_secret: user.bound ? [] : await names('secrets') });
  return useData(load, []).data ?? {};
}

/**
 * @param {object} props
 * @param {import('../jobs/job-schema.js').JobSchema} props.schema
 * @param {import('./job-draft.js').Draft} props.draft
 * @param {readonly Api.ProblemError[]} props.errors
 * @param {boolean} props.isNew
 * @param {User} props.user
 * @param {(draft: import('./job-draft.js').Draft) => void} props.onChange
 */
export function JobFields({ schema, draft, errors, isNew, user, onChange }) {
  const suggestions = useSuggestions(user);
  const { fields, stored } = visibleFields(schema, draft);
  /** @param {string[]} names */
  const listOf = names => ({
    fields: names.flatMap(name => fields.filter(field => field.name === name && (isNew || name !== 'id')))
      .map(field => ({ suggestions: suggestions[field.name], ...field })),
    stored,
    inputs: draft.inputs,
    errors,
    onChange: (/** @type {Record<string, any>} */ inputs) => onChange({ ...draft, inputs }),
  });
  /** @param {[string, string][]} kinds */
  const supported = kinds =>
    kinds.filter(([name]) => name === 'none' || schema.fields.some(each => each.name === name));
  const placed = ['manual', ...FIELD_ORDER];
  const scheduleNote = draft.schedule === 'cron_expression'
    ? describeCron(textOf(draft, 'cron_expression'), textOf(draft, 'cron_dialect'))
    : KIND_NOTES[draft.schedule];
  return html`
    <${FieldList} ...${listOf(COMMON_FIELDS.identity)} />
    <div class="wide part">
      <h2>Schedule</h2>
      <${Tabs} label="Schedule type" value=${draft.schedule} options=${supported(SCHEDULES)}
        onChange=${schedule => onChange(withSchedule(draft, schedule))} />
    </div>
    <${FieldList} ...${listOf(COMMON_FIELDS.schedule)} />
    ${scheduleNote && html`<small class="wide">${scheduleNote}</small>`}
    <div class="wide part">
      <h2>What to run</h2>
      <${Tabs} label="Target type" value=${draft.target} options=${supported(TARGETS)}
        onChange=${target => onChange({ ...draft, target })} />
    </div>
    ${KIND_NOTES[draft.target] && html`<small class="wide">${KIND_NOTES[draft.target]}</small>`}
    <${FieldList} ...${listOf(COMMON_FIELDS.target)} />
    <div class="wide">
      ${SECTION_FIELDS.map(([title, names]) => html`
        <${FieldSection} title=${title} ...${listOf(names)}>${SECTION_NOTES[title]}<//>`)}
      <${FieldSection} title="Other settings"
        ...${listOf(fields.map(field => field.name).filter(name => !placed.includes(name)))} />
    </div>`;
}
