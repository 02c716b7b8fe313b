// Creates a queue or edits its settings.
import { html } from '../standalone.module.js';
import { toast } from '../components/dialogs.js';
import { loaded, Page } from '../components/page.js';
import { FieldError } from '../forms/field-values.js';
import { NOTICE_FIELDS, OAUTH_MEMBERS, rateField } from '../forms/object-fields.js';
import { loadFields, loadUnlessChanged, SettingsForm } from '../forms/settings-form.js';
import { request } from '../lib/api.js';
import { mergePatch } from '../lib/json-merge.js';
import { objectText } from '../lib/json-text.js';
import { queuePath } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { KEY_OVERRIDES } from './key-overrides.js';

/** @import { Field } from '../forms/field-values.js' */

/** @type {Field} */
const NAME = { name: 'name', type: 'name', required: true, wide: true };

/** @type {(name: string, label: string) => Field} */
function rateWithBurst(name, label) {
  const { fields = [], ...rate } = rateField(name, label, 'Starts');
  return { ...rate, fields: [...fields, { name: 'burst', type: 'integer', placeholder: 'Evenly spaced' }] };
}

/** @type {Field[]} */
const LIMITS = [
  { name: 'concurrency', type: 'integer', label: 'Concurrency', placeholder: 'No limit' },
  {
    name: 'key_concurrency',
    type: 'integer',
    label: 'Jobs per concurrency key',
    placeholder: '1, or no limit in a fair queue',
    description: 'How many jobs with the same `concurrency_key` can run at the same time',
  },
  {
    name: 'order',
    type: 'choice',
    choices: ['oldest', 'fair'],
    default: 'oldest',
    description: 'In a fair queue, concurrency keys take turns',
  },
  {
    name: 'key_backoff',
    type: 'choice',
    label: 'Key during a backoff',
    choices: ['hold', 'release'],
    description: 'Whether a job that waits to retry keeps its share of its key. By default, a key with a limit of one '
      + 'is held, and any other is released',
  },
  { name: 'strict_priority', type: 'boolean', description: 'A higher priority overtakes a backlog of any age' },
  rateWithBurst('rate', 'Rate limit'),
  rateWithBurst('key_rate', 'Rate limit per concurrency key'),
  KEY_OVERRIDES,
  { name: 'keep_completed', type: 'duration', label: 'Keep successful jobs for', placeholder: 'such as 1h or 7d' },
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
    if (existing.get('key_concurrency') === '1') {
      existing.delete('key_concurrency');
    }
    if (fields.some(field => field !== NAME && existing.has(field.name))) {
      throw new FieldError('/name', `The queue ${name} already exists.`);
    }
    await request('PUT', queuePath(name), objectText(edited));
  } else {
    await loadUnlessChanged(queuePath(name), fields, original, edited);
    // The default of key_concurrency depends on the order, so a new order is sent with the value that the form shows.
    const known = new Map(original);
    if (original.get('order') !== edited.get('order') && edited.has('key_concurrency')) {
      known.delete('key_concurrency');
    }
    await request('PATCH', queuePath(name), mergePatch(known, edited));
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
