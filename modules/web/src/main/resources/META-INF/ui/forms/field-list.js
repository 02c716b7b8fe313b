// Renders fields with their labels, descriptions and errors.
import { html, useEffect, useMemo, useRef, useState } from '../standalone.module.js';
import { ApiError } from '../lib/api.js';
import { humanize } from '../lib/format.js';
import { members } from '../lib/json-text.js';
import { BROWSER_ZONE } from '../lib/time.js';
import { editorOf } from './editors.js';
import { codecName, FieldError, inputOf } from './field-values.js';

/**
 * @import { Field, Inputs } from './field-values.js'
 *
 * @typedef {object} FieldListProps
 * @property {Field[]} fields
 * @property {Fields} stored the values that unedited inputs show
 * @property {Inputs} inputs
 * @property {readonly Api.ProblemError[]} errors
 * @property {(inputs: Inputs) => void} onChange
 * @property {string} [path] the JSON pointer of the enclosing object
 */

/** @type {(error: unknown) => readonly Api.ProblemError[]} */
export const errorsOf = error => error instanceof ApiError || error instanceof FieldError ? error.errors : [];

/** @type {(error: Api.ProblemError, path: string) => boolean} whether an error is about a field or its members */
export const isAbout = ({ pointer }, path) => pointer === path || pointer.startsWith(`${path}/`);

/** @type {(markdown: string) => View} renders code spans, and reduces links to their text */
const inlineMarkdown = markdown => markdown.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1').split('`')
  .map((part, i) => i % 2 === 1 ? html`<code>${part}</code>` : part);

/** @param {FieldListProps} props */
export const FieldList = ({ fields, stored, inputs, errors, onChange, path = '' }) => fields.map(field => html`
  <${FieldRow} key=${field.name} field=${field} json=${stored.get(field.name)} input=${inputs[field.name]}
    path="${path}/${field.name}" errors=${errors}
    onChange=${input => onChange({ ...inputs, [field.name]: input })} />`);

/**
 * @param {object} props
 * @param {Field} props.field
 * @param {string|undefined} props.json the stored value
 * @param {any} props.input undefined until the user edits the field
 * @param {string} props.path
 * @param {readonly Api.ProblemError[]} props.errors
 * @param {(input: any) => void} props.onChange
 */
function FieldRow({ field, json, input, path, errors, onChange }) {
  const [showsHelp, setShowsHelp] = useState(false);
  const initial = useMemo(() => inputOf(field, json), [field.type, json]);
  const id = `field${path.replaceAll('/', '-')}`;
  const codec = codecName(field);
  const label = field.label ?? humanize(field.name);
  const isGroup = Boolean(field.custom) || ['object', 'pairs', 'options'].includes(codec);
  const messages = errors
    .filter(error => isAbout(error, path) && !field.fields?.some(member => isAbout(error, `${path}/${member.name}`)))
    .map(({ pointer, detail }) => pointer === path ? detail : `${pointer.slice(path.length + 1)}: ${detail}`);
  const attributes = {
    id,
    required: field.required,
    'aria-invalid': messages.length > 0 ? 'true' : undefined,
    'aria-describedby': `${id}-error ${id}-help`,
  };
  const isWide = field.wide || field.multiline || isGroup || codec === 'json' || ['url', 'base64'].includes(field.type);
  return html`
    <div class="field ${isWide ? 'wide' : ''} ${codec}" role=${isGroup ? 'group' : undefined}
      aria-labelledby=${isGroup ? `${id}-label` : undefined}>
      <div class="label">
        ${isGroup
          ? html`<span id="${id}-label">${label}</span>`
          : html`<label for=${id}>${label}${codec === 'time' && ` (${BROWSER_ZONE})`}</label>`}
        ${field.description && html`
          <button type="button" class="help" aria-label="Help for ${label}" aria-expanded=${String(showsHelp)}
            onClick=${() => setShowsHelp(!showsHelp)}>?</button>`}
      </div>
      <div class="hint" id="${id}-help" hidden=${!showsHelp}>
        ${field.description && inlineMarkdown(field.description.trim().replace(/\.?$/, '.'))}
      </div>
      ${field.fields ? html`
        <div class="fields">
          <${FieldList} fields=${field.fields} stored=${members(json ?? '{}')} inputs=${input ?? initial}
            errors=${errors} onChange=${onChange} path=${path} />
        </div>` : html`
        <${editorOf(field)} field=${field} input=${input ?? initial} attributes=${attributes} onChange=${onChange} />`}
      <div class="wrong" id="${id}-error" hidden=${messages.length === 0}>${messages.join(' ')}</div>
    </div>`;
}

/** @param {FieldListProps & {title: string, children?: View}} props a collapsed group of fields that opens on errors */
export function FieldSection({ title, children, ...list }) {
  const details = useRef(/** @type {HTMLDetailsElement|null} */ (null));
  const open = () => details.current?.setAttribute('open', '');
  const hasError = list.fields.some(field => list.errors.some(error => isAbout(error, `/${field.name}`)));
  useEffect(() => {
    if (hasError) {
      open();
    }
  }, [hasError]);
  return list.fields.length > 0 && html`
    <details class="wide section" ref=${details} onInvalidCapture=${open}>
      <summary>
        ${title} <small>${list.fields.map(field => field.label ?? humanize(field.name)).join(', ')}</small>
      </summary>
      <div class="fields">${children}<${FieldList} ...${list} /></div>
    </details>`;
}
