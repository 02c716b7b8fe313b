// Creates a queue or edits its settings.
import { html } from '../standalone.module.js';
import { toast } from '../components/dialogs.js';
import { loaded, Page } from '../components/page.js';
import { FieldError } from '../forms/field-values.js';
import { NOTICE_FIELDS, OAUTH_MEMBERS, rateField } from '../forms/object-fields.js';
import { loadFields, saveSettings, SettingsForm } from '../forms/settings-form.js';
import { request } from '../lib/api.js';
import { objectText } from '../lib/json-text.js';
import { queuePath } from '../lib/links.js';
import { useData } from '../lib/use-data.js';

/** @import { Field } from '../forms/field-values.js' */

/** @type {Field} */
const NAME = { name: 'name', type: 'name', required: true, wide: true };

/** @type {Field[]} */
const LIMITS = [
  { name: 'concurrency', type: 'integer', label: 'Concurrent calls', placeholder: 'No limit' },
  {
    name: 'key_concurrency',
    type: 'integer',
    label: 'Jobs per concurrency key',
    default: '1',
    description: 'How many jobs with the same `concurrency_key` can run at the same time',
  },
  rateField('rate', 'Rate limit', 'Calls'),
];

/** @type {Field} */
const OAUTH_ORIGIN = {
  name: 'origin',
  type: 'url',
  placeholder: 'https://api.example.com',
  description: 'The only scheme, host and port that get the access token',
};

/** @type {[string, Field[]][]} */
const MORE_SETTINGS = [
  ['Authentication', [
    { name: 'signing_secret', type: 'name', description: 'Signs the calls of jobs that don\'t name their own secret' },
    { name: 'oauth2', type: 'object', label: 'OAuth 2.0', fields: [...OAUTH_MEMBERS, OAUTH_ORIGIN] },
  ]],
  ['Notifications', NOTICE_FIELDS],
];

/** @type {(original: Fields, edited: Fields, fields: Field[]) => Promise<void>} */
async function save(original, edited, fields) {
  const name = JSON.parse(edited.get('name') ?? '""');
  if (!original.has('name')) {
    // Every name refers to a queue, so a queue counts as new until it has settings.
    const existing = await loadFields(queuePath(name));
    const isUnset = (/** @type {Field} */ field) => (existing.get(field.name) ?? field.default) === field.default;
    if (!fields.filter(field => field !== NAME).every(isUnset)) {
      throw new FieldError('/name', `The queue ${name} already exists.`);
    }
    await request('PUT', queuePath(name), objectText(edited));
  } else {
    await saveSettings(queuePath(name), fields, original, edited);
  }
  toast(`The queue ${name} was saved.`);
  location.hash = `#${queuePath(name)}`;
}

/** @param {PageProps} props */
export function QueueFormPage({ route: { rest: [name] } }) {
  const source = useData(async () => name ? loadFields(queuePath(name)) : new Map(), [name]);
  return html`
    <${Page} title=${name ? `Edit queue ${name}` : 'New queue'} parent=${['Queues', '#/queues']}>
      ${source.data ? html`
        <${SettingsForm} fields=${name ? LIMITS : [NAME, ...LIMITS]} sections=${MORE_SETTINGS} initial=${source.data}
          action=${name ? 'Save' : 'Create'} cancelHref="#${name ? queuePath(name) : '/queues'}" save=${save} />`
        : loaded(source, () => null)}
    <//>`;
}
