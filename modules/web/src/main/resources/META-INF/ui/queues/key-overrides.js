// The concurrency keys of a queue that have their own limits: their table, and their input in the queue's form.
import { html, useLayoutEffect, useRef } from '../standalone.module.js';
import { table } from '../components/data.js';
import { Panel } from '../components/page.js';
import { applyInputs, FieldError, inputOf } from '../forms/field-values.js';
import { count, describeRate, exactName } from '../lib/format.js';
import { memberList, members, objectText } from '../lib/json-text.js';
import { query } from '../lib/links.js';

/**
 * @import { Codec, Field } from '../forms/field-values.js'
 *
 * @typedef {object} Row
 * @property {string} key
 * @property {Record<string, string>} inputs the text of each limit's input, by name
 * @property {{key: string, json: string}} [stored]
 */

/** @type {Field} */
const CONCURRENCY = { name: 'concurrency', type: 'integer', label: 'Concurrency' };
/** @type {Field[]} */
const RATE = [
  { name: 'starts', type: 'integer', label: 'Starts' },
  { name: 'per', type: 'duration', label: 'Per' },
  { name: 'burst', type: 'integer', label: 'Burst' },
];

/** @type {(member: [string, string]) => Row} */
function rowOf([key, json]) {
  const limits = members(json);
  const values = new Map([...limits, ...members(limits.get('rate') ?? '{}')]);
  const inputs = [CONCURRENCY, ...RATE].map(field => [field.name, inputOf(field, values.get(field.name))]);
  return { key, inputs: Object.fromEntries(inputs), stored: { key, json } };
}

/** @type {Codec} */
const CODEC = {
  toInput: (json = '{}') => memberList(json).map(rowOf),
  toJson(/** @type {Row[]} */ rows, path) {
    /** @type {Fields} */
    const overrides = new Map();
    for (const { key: typed, inputs, stored } of rows) {
      const key = typed === stored?.key ? typed : typed.trim();
      const limits = applyInputs([CONCURRENCY, { name: 'rate', type: 'object', fields: RATE }],
        { concurrency: inputs.concurrency, rate: inputs }, members(stored?.json ?? '{}'), `${path}/${key}`);
      if (overrides.has(key)) {
        throw new FieldError(path, `"${key}" is used twice.`);
      }
      if (key && limits.size > 0) {
        overrides.set(key, objectText(limits));
      } else if (key || limits.size > 0) {
        throw new FieldError(path, key ? `"${key}" needs a concurrency or a rate.` : 'Each override needs a key.');
      }
    }
    return overrides.size > 0 ? objectText(overrides) : undefined;
  },
};

/** @param {import('../forms/editors.js').EditorProps} props */
function OverridesEditor({ input, attributes: { id }, onChange }) {
  /** @type {Row[]} */
  const rows = input;
  const added = useRef(false);
  useLayoutEffect(() => {
    if (added.current) {
      added.current = false;
      document.getElementById(`${id}-key-${rows.length - 1}`)?.focus();
    }
  });
  const add = () => {
    added.current = true;
    onChange([...rows, { key: '', inputs: {} }]);
  };
  /** @param {number} index */
  const remove = index => {
    onChange(rows.toSpliced(index, 1));
    document.getElementById(id)?.focus();
  };
  return html`
    ${rows.map((row, index) => html`
      <div class="override">
        <label>Key
          <input id="${id}-key-${index}" aria-label="Key of override ${index + 1}" value=${row.key} autocomplete="off"
            autocapitalize="off" onInput=${event => onChange(rows.with(index, { ...row, key: event.target.value }))} />
        </label>
        ${[CONCURRENCY, ...RATE].map(({ name, type, label }) => html`
          <label>${label}
            <input aria-label="${label} of override ${index + 1}" value=${row.inputs[name] ?? ''} autocomplete="off"
              inputmode=${type === 'integer' ? 'numeric' : undefined} onInput=${event =>
                onChange(rows.with(index, { ...row, inputs: { ...row.inputs, [name]: event.target.value } }))} />
          </label>`)}
        <button type="button" class="plain" aria-label="Remove override ${index + 1}" onClick=${() => remove(index)}>
          Remove
        </button>
      </div>`)}
    <div><button type="button" class="plain" id=${id} onClick=${add}>Add override</button></div>`;
}

/** @type {Field} */
export const KEY_OVERRIDES = {
  name: 'key_overrides',
  type: 'overrides',
  description: 'Up to 100 concurrency keys can have their own concurrency or rate',
  custom: { codec: CODEC, editor: OverridesEditor },
};

/** @param {{queue: Api.Queue}} props */
export const KeyOverrides = ({ queue: { name, key_overrides: overrides } }) => overrides && html`
  <${Panel} title="Key overrides" flush>
    ${table(Object.entries(overrides), [
      {
        label: 'Key',
        class: 'lead',
        cell: ([key]) => html`
          <a class="main" href="#/jobs${query({ queue: name, concurrency_key: key })}"><bdi>${exactName(key)}</bdi></a>`,
      },
      { label: 'Jobs at a time', cell: ([, own]) => own?.concurrency ? count(own.concurrency) : 'As other keys' },
      { label: 'Rate', cell: ([, own]) => own?.rate ? describeRate(own.rate, 'start') : 'As other keys' },
    ], ([key]) => key)}
  <//>`;
