// Toasts and confirmation dialogs.
import { html, useLayoutEffect, useRef, useState } from '../standalone.module.js';
import { ErrorNotice } from './page.js';

const TOAST_MS = 8_000;
const MAX_WARNINGS = 5;

/**
 * @typedef {object} Confirmation
 * @property {string} title
 * @property {View} [text] the content below the title
 * @property {string} action the label of the confirm button, which names its effect
 * @property {boolean} [risky] the action destroys or repeats work, so the focus starts on "Back"
 * @property {{action: string, run: () => Promise<unknown>}} [alternative] a second choice
 * @property {{label: string, value?: string, multiline?: boolean, [attribute: string]: unknown}[]} [inputs] fields
 *   and their HTML attributes. The value of a checkbox is empty unless it is checked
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
  mounted.showWarning = text => setWarnings(all => [...without(all, text), text].slice(-MAX_WARNINGS));
  mounted.showToast = text => {
    const added = { text };
    setToasts(all => [...all, added]);
    setTimeout(() => setToasts(all => all.filter(each => each !== added)), TOAST_MS);
  };
  return html`
    <div class="toasts" role="status" aria-live="polite">
      ${warnings.map(text => html`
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
function Dialog({ title, text, action, risky, alternative, inputs = [], run, onClosed }) {
  const [values, setValues] = useState(inputs.map(input => input.value ?? ''));
  const [error, setError] = useState(/** @type {Error|null} */ (null));
  const [busy, setBusy] = useState(false);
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
        ${inputs.map(({ label, multiline, ...attributes }, i) => attributes.type === 'checkbox' ? html`
          <label>
            <input type="checkbox" checked=${values[i] !== ''}
              onChange=${event => setValues(all => all.with(i, event.target.checked ? 'on' : ''))} /> ${label}
          </label>` : html`
          <label class="field">${label}
            <${multiline ? 'textarea' : 'input'} ...${attributes} value=${values[i]}
              onInput=${event => setValues(all => all.with(i, event.target.value))} />
          </label>`)}
        <${ErrorNotice} error=${error} />
        <div class="row">
          <button class="first ${risky ? 'danger' : ''}" disabled=${busy}>${action}</button>
          ${alternative && html`
            <button type="button" disabled=${busy}
              onClick=${event => submit(event, alternative.run)}>${alternative.action}</button>`}
          ${run && html`<button type="button" autofocus=${risky} disabled=${busy} onClick=${cancel}>Back</button>`}
        </div>
      </form>
    </dialog>`;
}
