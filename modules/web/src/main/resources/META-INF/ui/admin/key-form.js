// Creates an API key.
import { html } from '../standalone.module.js';
import { Page } from '../components/page.js';
import { SettingsForm } from '../forms/settings-form.js';
import { post } from '../lib/api.js';
import { objectText } from '../lib/json-text.js';
import { showIssuedKey } from './keys-page.js';

/** @import { Field } from '../forms/field-values.js' */

/** @type {Field[]} */
const FIELDS = [
  { name: 'name', type: 'text', required: true, placeholder: 'What the key is for' },
  { name: 'expires_at', type: 'time', label: 'Expires' },
  {
    name: 'scopes',
    type: 'options',
    choices: ['read', 'write', 'trigger', 'work', 'admin'],
    description: '`read` shows jobs and their history, and `write` changes jobs, queues, calendars and secrets. '
      + '`trigger` starts calls outside the schedule, `work` lets a worker fetch jobs, and `admin` allows everything',
  },
];

/** @type {Field[]} */
const RESTRICTIONS = [
  {
    name: 'namespaces',
    type: 'names',
    description: 'The namespaces in which the key is valid, or `*` for all. By default, it is valid in the selected '
      + 'namespace. An `admin` key that is created in `default` is valid everywhere',
  },
  { name: 'queues', type: 'names', placeholder: 'Any queue', description: 'Restricts the key to jobs in these queues' },
  { name: 'labels', type: 'labels', description: 'Restricts the key to jobs that have all of these labels' },
];

/** @type {(original: Fields, edited: Fields) => Promise<void>} */
async function create(_, edited) {
  const issued = await post('/keys', objectText(edited));
  location.hash = '#/keys';
  await showIssuedKey(issued);
}

export const KeyFormPage = () => html`
  <${Page} title="New API key" parent=${['API keys', '#/keys']}>
    <${SettingsForm} fields=${FIELDS} sections=${[['Restrictions', RESTRICTIONS]]}
      initial=${new Map([['scopes', '["read"]']])} action="Create" cancelHref="#/keys" save=${create} />
  <//>`;
