// Edits labels as key-value rows, so a value can contain any text.
import { html } from './standalone.module.js';

/** @typedef {{key: string, value: string}} Label */

/** @param {{labels: Label[], onChange: (labels: Label[]) => void, children?: any}} props */
export function LabelEditor({ labels, onChange, children }) {
  const input = (index, part, placeholder) => html`
    <input aria-label="Label ${index + 1} ${part}" placeholder=${placeholder} value=${labels[index][part]}
      onInput=${event => onChange(labels.with(index, { ...labels[index], [part]: event.target.value }))} />`;
  return html`
    <div class="field wide" role="group" aria-label="Labels">Labels
      ${labels.map((_, index) => html`
        <div class="label-row">
          ${input(index, 'key', 'Key')}${input(index, 'value', 'Value')}
          <button type="button" class="plain" aria-label="Remove label ${index + 1}"
            onClick=${() => onChange(labels.toSpliced(index, 1))}>Remove</button>
        </div>`)}
      <div>
        <button type="button" onClick=${() => onChange([...labels, { key: '', value: '' }])}>Add label</button>
      </div>
      ${children}
    </div>`;
}
