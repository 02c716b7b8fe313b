// Creates a namespace or edits its limits.
import { html, useState } from './standalone.module.js';
import { find, get, request } from './api.js';
import { toast } from './dialogs.js';
import { period, plural } from './format.js';
import { ErrorNotice, Loaded, Page } from './parts.js';
import { useData } from './use-data.js';

const PERIODS = ['PT1S', 'PT1M', 'PT1H', 'PT24H'];
const NAME_PATTERN = '[a-z0-9]([a-z0-9\\-]{0,61}[a-z0-9])?';

/** The limits that the form edits. A rate is a number per period. */
const LIMITS = [
  { field: 'max_jobs', label: 'Jobs', noun: 'job' },
  { field: 'max_bytes', label: 'Storage (bytes)', noun: 'stored byte' },
  { field: 'concurrency', label: 'Concurrent calls', noun: 'concurrent call', max: 1_000 },
  { field: 'create_rate', label: 'New jobs', noun: 'new job', max: 1_000_000, isRate: true },
  { field: 'call_rate', label: 'Calls', noun: 'call', max: 1_000_000, isRate: true },
];

/** @typedef {Record<string, {amount: string, per: string}>} Edits the inputs that the user changed, by field */

const namespacePath = name => `/namespaces/${encodeURIComponent(name)}`;
const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** @type {(limit: object, value: any) => string} */
const describe = ({ noun, isRate }, value) =>
  isRate ? `${plural(value.starts, noun)} per ${period(value.per)}` : plural(value, noun);

/** @type {(namespace: object) => string[]} */
export const describeLimits = namespace =>
  LIMITS.filter(({ field }) => namespace[field]).map(limit => describe(limit, namespace[limit.field]));

/** @type {(original: object, edits: Edits) => object} the changed fields; undefined removes a limit */
function changesOf(original, edits) {
  const entries = LIMITS.filter(({ field }) => edits[field]).map(({ field, isRate }) => {
    const { amount, per } = edits[field];
    const value = isRate ? { starts: Number(amount), per } : Number(amount);
    return [field, amount ? value : undefined];
  });
  return Object.fromEntries(entries.filter(([field, value]) => !same(value, original[field])));
}

/** @param {{name?: string, onSaved: () => void}} props without a name, the form creates a namespace */
export function NamespaceForm({ name, onSaved }) {
  const source = useData(async () => name ? get(namespacePath(name)) : {}, [name]);
  return html`
    <${Page} title=${name ? `Limits of ${name}` : 'New namespace'}>
      ${source.data
        ? html`<${Form} initial=${source.data} onSaved=${onSaved} />`
        : html`<${Loaded} source=${source} />`}
    <//>`;
}

/** @param {{initial: object, onSaved: () => void}} props later values of `initial` are ignored */
function Form({ initial, onSaved }) {
  const [original, setOriginal] = useState(initial);
  const [name, setName] = useState('');
  const [edits, setEdits] = useState({});
  const [error, setError] = useState(null);
  const [saving, setSaving] = useState(false);

  const create = async () => {
    if (await find(namespacePath(name))) {
      throw new Error(`The namespace ${name} already exists.`);
    }
    await request('PUT', namespacePath(name), changesOf({}, edits));
    toast(`The namespace ${name} was created.`);
  };
  // PUT replaces all limits and has no If-Match, so the untouched ones are read again just before saving.
  const update = async () => {
    const changes = changesOf(original, edits);
    const latest = await get(namespacePath(original.name));
    const conflicts = LIMITS.filter(({ field }) => field in changes && !same(latest[field], original[field]));
    if (conflicts.length > 0) {
      setOriginal(latest);
      setEdits(Object.fromEntries(Object.entries(edits).filter(([field]) => field in changes)));
      const values = conflicts.map(limit =>
        latest[limit.field] ? describe(limit, latest[limit.field]) : `no limit on ${limit.noun}s`);
      throw new Error(
        `Someone else set ${values.join(' and ')} while you were editing. Save again to overwrite their change.`);
    }
    await request('PUT', namespacePath(original.name), { ...latest, ...changes });
    toast(`The limits of ${original.name} were saved.`);
  };
  const submit = event => {
    event.preventDefault();
    setSaving(true);
    (original.name ? update() : create()).then(() => {
      onSaved();
      location.hash = '#/namespaces';
    }, setError).finally(() => setSaving(false));
  };

  const inputs = ({ field, label, max, isRate }) => {
    const stored = original[field];
    const { amount, per } = edits[field] || { amount: stored?.starts ?? stored ?? '', per: stored?.per ?? PERIODS[0] };
    const set = part => event => setEdits({ ...edits, [field]: { amount, per, [part]: event.target.value } });
    return html`
      <label class="field ${isRate ? 'new-row' : ''}">${label}
        <input type="number" min="1" max=${max} placeholder="No limit" value=${amount} onInput=${set('amount')} />
      </label>
      ${isRate && html`
        <label class="field">per
          <select aria-label="Period for ${label.toLowerCase()}" value=${per} onChange=${set('per')}>
            ${[...new Set([...PERIODS, per])].map(each => html`<option value=${each}>${period(each)}</option>`)}
          </select>
        </label>`}`;
  };
  return html`
    <form class="columns" onSubmit=${submit}>
      <div class="panel"><div class="body fields">
        ${!original.name && html`
          <label class="field wide">Name
            <input value=${name} pattern=${NAME_PATTERN} title="Lowercase letters, digits and hyphens" required
              autofocus onInput=${event => setName(event.target.value)} />
          </label>`}
        ${LIMITS.map(inputs)}
        ${error && html`<div class="wide"><${ErrorNotice} error=${error} /></div>`}
        <div class="row wide">
          <button class="first" disabled=${saving}>${original.name ? 'Save' : 'Create'}</button>
          <a class="button" href="#/namespaces">Cancel</a>
        </div>
      </div></div>
    </form>`;
}
