// Creates a namespace or edits its quotas.
import { html } from '../standalone.module.js';
import { toast } from '../components/dialogs.js';
import { loaded, Page } from '../components/page.js';
import { FieldError } from '../forms/field-values.js';
import { NOTICE_FIELDS, rateField } from '../forms/object-fields.js';
import { loadFields, saveSettings, SettingsForm } from '../forms/settings-form.js';
import { find, request } from '../lib/api.js';
import { objectText } from '../lib/json-text.js';
import { namespacePath } from '../lib/links.js';
import { useData } from '../lib/use-data.js';

/** @import { Field } from '../forms/field-values.js' */

/** @type {Field} */
const NAME = { name: 'name', type: 'name', required: true, wide: true, placeholder: 'a-z, 0-9 and hyphens' };

/** @type {Field[]} */
const QUOTAS = [
  { name: 'max_jobs', type: 'integer', label: 'Jobs', placeholder: 'No limit' },
  { name: 'max_bytes', type: 'integer', label: 'Storage (bytes)', placeholder: 'No limit' },
  { name: 'concurrency', type: 'integer', label: 'Concurrent calls', placeholder: 'No limit' },
  rateField('create_rate', 'Creation rate', 'New jobs'),
  rateField('call_rate', 'Call rate', 'Calls'),
];

/** @type {(edited: Fields) => Promise<void>} */
async function create(edited) {
  const name = JSON.parse(edited.get('name') ?? '""');
  if (await find(namespacePath(name))) {
    throw new FieldError('/name', `The namespace ${name} already exists.`);
  }
  await request('PUT', namespacePath(name), objectText([...edited].filter(([field]) => field !== 'name')));
  toast(`The namespace ${name} was created.`);
}

/** @param {PageProps} props */
export function NamespaceFormPage({ route: { rest: [name] }, onNamespacesChange }) {
  const source = useData(async () => name ? loadFields(namespacePath(name)) : new Map(), [name]);
  /** @type {(original: Fields, edited: Fields, fields: Field[]) => Promise<void>} */
  const save = async (original, edited, fields) => {
    if (name) {
      await saveSettings(namespacePath(name), fields, original, edited);
      toast(`The quotas of ${name} were saved.`);
    } else {
      await create(edited);
    }
    onNamespacesChange();
    location.hash = '#/namespaces';
  };
  return html`
    <${Page} title=${name ? `Quotas of ${name}` : 'New namespace'} parent=${['Namespaces', '#/namespaces']}>
      ${source.data ? html`
        <${SettingsForm} fields=${name ? QUOTAS : [NAME, ...QUOTAS]} sections=${[['Notifications', NOTICE_FIELDS]]}
          initial=${source.data} action=${name ? 'Save' : 'Create'} cancelHref="#/namespaces" save=${save} />`
        : loaded(source, () => null)}
    <//>`;
}
