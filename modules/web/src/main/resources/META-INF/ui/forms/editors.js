// The input controls for each type of field.
import { html, useLayoutEffect, useRef } from '../standalone.module.js';
import { TimeInput } from '../components/time-input.js';
import { humanize } from '../lib/format.js';
import { BROWSER_ZONE } from '../lib/time.js';
import { codecName } from './field-values.js';

/**
 * @typedef {object} EditorProps
 * @property {import('./field-values.js').Field} field
 * @property {any} input
 * @property {{id: string}} attributes connect the control with its label, description and errors
 * @property {(input: any) => void} onChange
 */

/** @param {EditorProps} props */
function TextEditor({ field, input, attributes, onChange }) {
  const isCode = ['json', 'base64'].includes(field.type) || codecName(field) === 'json';
  const isProse = field.type === 'text' && !field.mono;
  const list = field.suggestions?.length ? `${attributes.id}-list` : undefined;
  const inputMode = { integer: 'numeric', url: 'url' }[field.type];
  return html`
    <${isCode || field.multiline ? 'textarea' : 'input'} ...${attributes} value=${input} list=${list}
      class=${isCode || field.mono ? 'mono' : ''} rows=${isCode ? 5 : field.multiline && 2} inputmode=${inputMode}
      placeholder=${field.placeholder ?? field.default} autocomplete="off" autocapitalize=${isProse ? undefined : 'off'}
      spellcheck=${isProse} onInput=${event => onChange(event.target.value)} />
    ${list && html`<datalist id=${list}>${field.suggestions?.map(each => html`<option value=${each} />`)}</datalist>`}`;
}

/** @param {EditorProps} props */
const ChoiceEditor = ({ field, input, attributes, onChange }) => html`
  <select ...${attributes} value=${input} onChange=${event => onChange(event.target.value)}>
    <option value="">${field.default ? `Default (${field.default})` : 'Default'}</option>
    ${[...new Set([...field.choices ?? [], input])].filter(Boolean).map(each => html`
      <option value=${each}>${each}</option>`)}
  </select>`;

/** @param {EditorProps} props */
const BooleanEditor = ({ input, attributes, onChange }) =>
  html`<input type="checkbox" ...${attributes} checked=${input} onChange=${() => onChange(!input)} />`;

/** @param {EditorProps} props */
const TimeEditor = ({ input, attributes, onChange }) =>
  html`<${TimeInput} ...${attributes} value=${input} zone=${BROWSER_ZONE} onChange=${onChange} />`;

/** @param {EditorProps & {input: string[]}} props */
function OptionsEditor({ field, input, onChange }) {
  /** @param {string} toggled */
  const toggle = toggled => onChange(field.choices?.filter(each => input.includes(each) !== (each === toggled)));
  return html`
    <div class="row options">${field.choices?.map(each => html`
      <label><input type="checkbox" checked=${input.includes(each)} onChange=${() => toggle(each)} /> ${each}</label>`)}
    </div>`;
}

/** @param {EditorProps} props edits headers or labels as rows, so a value can contain any text */
function PairsEditor({ field, input, attributes, onChange }) {
  /** @type {import('./field-values.js').Pair[]} */
  const pairs = input;
  const [noun, keyName] = field.type === 'headers' ? ['header', 'name'] : ['label', 'key'];
  const added = useRef(false);
  useLayoutEffect(() => {
    if (added.current) {
      added.current = false;
      document.getElementById(`${attributes.id}-key-${pairs.length - 1}`)?.focus();
    }
  });
  /** @type {(index: number, part: 'key'|'value', name: string) => View} */
  const control = (index, part, name) => html`
    <input id="${attributes.id}-${part}-${index}" aria-label="${humanize(noun)} ${index + 1} ${name}"
      placeholder=${humanize(name)} value=${pairs[index][part]} autocomplete="off" autocapitalize="off"
      onInput=${event => onChange(pairs.with(index, { ...pairs[index], [part]: event.target.value }))} />`;
  const add = () => {
    added.current = true;
    onChange([...pairs, { key: '', value: '' }]);
  };
  /** @param {number} index */
  const remove = index => {
    onChange(pairs.toSpliced(index, 1));
    document.getElementById(attributes.id)?.focus();
  };
  return html`
    ${pairs.map((_, index) => html`
      <div class="pair">
        ${control(index, 'key', keyName)}${control(index, 'value', 'value')}
        <button type="button" class="plain" aria-label="Remove ${noun} ${index + 1}" onClick=${() => remove(index)}>
          Remove
        </button>
      </div>`)}
    <div><button type="button" class="plain" id=${attributes.id} onClick=${add}>Add ${noun}</button></div>`;
}

/** @type {Record<string, (props: EditorProps) => View>} */
const EDITORS = { boolean: BooleanEditor, time: TimeEditor, options: OptionsEditor, pairs: PairsEditor };

/** @type {(field: import('./field-values.js').Field) => (props: EditorProps) => View} */
export const editorOf = field =>
  field.custom?.editor ?? EDITORS[codecName(field)] ?? (field.choices ? ChoiceEditor : TextEditor);
