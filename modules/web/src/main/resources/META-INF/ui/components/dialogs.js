// Toasts and confirmation dialogs.
import { html, useLayoutEffect, useRef, useState } from '../standalone.module.js';
import { ErrorNotice } from './page.js';

const TOAST_MS = 8_000;
const MAX_SHOWN_WARNINGS = 5;
const MAX_KEPT_WARNINGS = 1_000;

/**
 * @typedef {object} InputOptions
 * @property {string} label
 * @property {string} [value] that of a checkbox is empty unless it is checked
 * @property {boolean} [multiline]
 * @property {string} [hint]
 * @property {string[]} [choices] values that one click fills in
 *
 * @typedef {InputOptions & Record<string, unknown>} Input a field and its HTML attributes
 *
 * @typedef {object} Confirmation
 * @property {string} title
 * @property {View} [text] the content below the title
 * @property {string|((...values: string[]) => string)} action the label of the confirm button, which names its effect
 * @property {(...values: string[]) => string} [caution] describes a likely mistake in the input, which the user must
 *   then confirm; empty if there is none
 * @property {boolean} [risky] the action destroys or repeats work, so the focus starts on "Back"
 * @property {{action: string, run: () => Promise<unknown>}} [alternative] a second choice
 * @property {Input[]} [inputs]
 * @property {(...values: string[]) => Promise<unknown>} [run] performs the action. If it throws, the dialog stays
 *   open and shows the error, so the user's input isn't lost. Without it, the dialog only informs
 *
 * @typedef {Confirmation & {resolve: () => void}} OpenDialog
 */

/** @type {Record<'showToast'|'showWarning', (text: string) => void> & {openDialog: (dialog: OpenDialog) => void}} */
const mounted = { showToast: () => {}, showWarning: () => {}, openDialog: () => {} };

/** @type {(text: string) => void} shows a warning until the user dismisses it */
export const warn = text => mounted.showWarning(text);

/** @type {(text: string) => void} */
export const toast = text => mounted.showToast(text);

export function Toasts() {
  const [toasts, setToasts] = useState(/** @type {{text: string}[]} */ ([]));
  const [warnings, setWarnings] = useState(/** @type {string[]} */ ([]));
  /** @type {(all: string[], text: string) => string[]} */
  const without = (all, text) => all.filter(each => each !== text);
  mounted.showWarning = text => setWarnings(all => [...without(all, text), text].slice(-MAX_KEPT_WARNINGS));
  mounted.showToast = text => {
    const added = { text };
    setToasts(all => [...all, added]);
    setTimeout(() => setToasts(all => all.filter(each => each !== added)), TOAST_MS);
  };
  return html`
    <div class="toasts" role="status" aria-live="polite">
      ${warnings.length > MAX_SHOWN_WARNINGS && html`
        <div class="warning">
          <span>Earlier warnings: ${warnings.length - MAX_SHOWN_WARNINGS}</span>
          <button onClick=${() => setWarnings([])}>Dismiss all</button>
        </div>`}
      ${warnings.slice(-MAX_SHOWN_WARNINGS).map(text => html`
        <div key=${text} class="warning">
          <span>Warning: ${text}</span>
          <button onClick=${() => setWarnings(all => without(all, text))}>Dismiss</button>
        </div>`)}
      ${toasts.map(each => html`<div key=${each}>${each.text}</div>`)}
    </div>`;
}

/** @type {(confirmation: Confirmation) => Promise<void>} resolves when the dialog closes */
export const confirmAction = confirmation => new Promise(resolve => mounted.openDialog({ ...confirmation, resolve }));

export function Dialogs() {
  const [open, setOpen] = useState(/** @type {OpenDialog|null} */ (null));
  mounted.openDialog = setOpen;
  const close = () => {
    setOpen(current => current === open ? null : current);
    open?.resolve();
  };
  return open && html`<${Dialog} key=${open} ...${open} onClosed=${close} />`;
}

/** @param {Confirmation & {onClosed: () => void}} props */
function Dialog({ title, text, action, caution, risky, alternative, inputs = [], run, onClosed }) {
  const [values, setValues] = useState(inputs.map(input => input.value ?? ''));
  const [error, setError] = useState(/** @type {Error|null} */ (null));
  const [busy, setBusy] = useState(false);
  const [warning, setWarning] = useState('');
  const dialog = useRef(/** @type {HTMLDialogElement|null} */ (null));
  useLayoutEffect(() => dialog.current?.showModal(), []);

  // Closing the element, unlike removing it, returns the focus to the button that opened it.
  const close = () => {
    dialog.current?.close();
    onClosed();
  };
  /** @type {(event: Event, chosen?: Confirmation['run']) => void} */
  const submit = (event, chosen = run) => {
    event.preventDefault();
    const mistake = !warning && caution?.(...values);
    if (mistake) {
      setError(null);
      setWarning(mistake);
      return;
    }
    setBusy(true);
    Promise.resolve(chosen?.(...values)).then(close, failure => {
      setError(failure);
      setBusy(false);
      // A second press of Escape closes a dialog even while it is busy, which would hide the error.
      if (dialog.current && !dialog.current.open) {
        dialog.current.showModal();
      }
    });
  };
  /** @type {(index: number, value: string) => void} */
  const change = (index, value) => {
    setValues(all => all.with(index, value));
    setWarning('');
  };
  /** @param {Event} event */
  const cancel = event => {
    event.preventDefault();
    if (!busy) {
      close();
    }
  };
  return html`
    <dialog ref=${dialog} aria-labelledby="question" onCancel=${cancel}>
      <form onSubmit=${submit}>
        <h2 id="question">${title}</h2>
        ${text && html`<div>${text}</div>`}
        ${inputs.map((input, i) => field({ ...input, value: values[i] }, value => change(i, value)))}
        ${warning && html`
          <div class="notice warn stack compact" role="alert">
            ${warning}<label><input type="checkbox" required /> This is intended</label>
          </div>`}
        <${ErrorNotice} error=${error} />
        <div class="row">
          <button class="first ${risky ? 'danger' : ''}" disabled=${busy}>
            ${typeof action === 'string' ? action : action(...values)}
          </button>
          ${alternative && html`
            <button type="button" disabled=${busy}
              onClick=${event => submit(event, alternative.run)}>${alternative.action}</button>`}
          ${run && html`<button type="button" autofocus=${risky} disabled=${busy} onClick=${cancel}>Back</button>`}
        </div>
      </form>
    </dialog>`;
}

/** @type {(input: Input, onChange: (value: string) => void) => View} */
function field({ label, value, multiline, hint, choices, ...attributes }, onChange) {
  if (attributes.type === 'checkbox') {
    return html`
      <label>
        <input type="checkbox" checked=${value !== ''}
          onChange=${event => onChange(event.target.checked ? 'on' : '')} /> ${label}
      </label>`;
  }
  return html`
    <div class="stack compact">
      <label class="field">${label}
        <${multiline ? 'textarea' : 'input'} ...${attributes} value=${value}
          onInput=${event => onChange(event.target.value)} />
      </label>
      ${(hint || choices) && html`
        <div class="row choices">
          <small>${hint}</small>
          ${choices?.map(choice => html`
            <button type="button" aria-pressed=${String(choice === value)}
              onClick=${() => onChange(choice)}>${choice}</button>`)}
        </div>`}
    </div>`;
}
