// A form for the settings of a queue, namespace or API key.
import { html, useState } from '../standalone.module.js';
import { ErrorNotice } from '../components/page.js';
import { exchange, request } from '../lib/api.js';
import { humanize } from '../lib/format.js';
import { changedNames, rebase } from '../lib/json-merge.js';
import { members, objectText } from '../lib/json-text.js';
import { errorsOf, FieldList, FieldSection } from './field-list.js';
import { applyInputs } from './field-values.js';

/** @import { Field, Inputs } from './field-values.js' */

/** Someone else changed a field that the user also changed. */
class ConcurrentChange extends Error {
  /**
   * @param {Field[]} fields
   * @param {Fields} latest
   */
  constructor(fields, latest) {
    const values = fields.map(({ name, label = humanize(name) }) =>
      latest.has(name) ? `set "${label}" to ${latest.get(name)}` : `removed "${label}"`);
    super(`Someone else ${values.join(' and ')} while you were editing. Save again to overwrite their change.`);
    this.latest = latest;
  }
}

/** @type {(path: string) => Promise<Fields>} */
export const loadFields = async path => members((await exchange('GET', path)).json);

/**
 * Returns the current settings of a queue or namespace, and throws if someone else has changed an edited field.
 * @type {(path: string, fields: Field[], original: Fields, edited: Fields) => Promise<Fields>}
 */
export async function loadUnlessChanged(path, fields, original, edited) {
  const latest = await loadFields(path);
  const conflicts = fields.filter(({ name }) =>
    new Set([original, edited, latest].map(each => each.get(name))).size === 3);
  if (conflicts.length > 0) {
    throw new ConcurrentChange(conflicts, latest);
  }
  return latest;
}

/**
 * Saves the edited fields of a namespace. PUT replaces all settings and has no If-Match, so the others are read again
 * just before saving.
 * @type {(path: string, fields: Field[], original: Fields, edited: Fields) => Promise<void>}
 */
export async function saveSettings(path, fields, original, edited) {
  const latest = await loadUnlessChanged(path, fields, original, edited);
  await request('PUT', path, objectText(rebase(original, edited, latest)));
}

/**
 * @param {object} props
 * @param {Field[]} props.fields
 * @param {[title: string, fields: Field[]][]} [props.sections] the less common fields
 * @param {Fields} props.initial later values are ignored
 * @param {string} props.action the label of the submit button
 * @param {string} props.cancelHref
 * @param {(original: Fields, edited: Fields, fields: Field[]) => Promise<void>} props.save
 */
export function SettingsForm({ fields, sections = [], initial, action, cancelHref, save }) {
  const [stored, setStored] = useState(initial);
  const [inputs, setInputs] = useState(/** @type {Inputs} */ ({}));
  const [error, setError] = useState(/** @type {unknown} */ (null));
  const [saving, setSaving] = useState(false);
  /** @param {Event} event */
  const submit = async event => {
    event.preventDefault();
    setSaving(true);
    const all = [...fields, ...sections.flatMap(([, each]) => each)];
    try {
      await save(stored, applyInputs(all, inputs, stored), all);
    } catch (failure) {
      if (failure instanceof ConcurrentChange) {
        // An input that is back in its initial state must not overwrite the other person's value.
        const changed = changedNames(stored, applyInputs(all, inputs, stored));
        setInputs(Object.fromEntries(changed.map(name => [name, inputs[name]])));
        setStored(failure.latest);
      }
      setError(failure);
    }
    setSaving(false);
  };
  const list = { stored, inputs, errors: errorsOf(error), onChange: setInputs };
  return html`
    <form class="editor narrow panel" onSubmit=${submit}>
      <div class="body fields">
        <${FieldList} fields=${fields} ...${list} />
        ${sections.map(([title, each]) => html`<${FieldSection} title=${title} fields=${each} ...${list} />`)}
        ${error && html`<div class="wide"><${ErrorNotice} error=${error} /></div>`}
        <div class="row wide">
          <button class="first" disabled=${saving}>${action}</button><a class="button" href=${cancelHref}>Cancel</a>
        </div>
      </div>
    </form>`;
}
