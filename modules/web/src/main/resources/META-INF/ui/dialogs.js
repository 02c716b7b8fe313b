// Toasts and confirmation dialogs.
import { html, useEffect, useRef, useState } from './standalone.module.js';

const TOAST_MS = 8_000;

/** Set by the mounted components. */
const mounted = { showToast: () => {}, openDialog: () => {} };

/** @type {(text: string) => void} */
export const toast = text => mounted.showToast(text);

export function Toasts() {
  const [toasts, setToasts] = useState([]);
  mounted.showToast = text => {
    const added = { text };
    setToasts(all => [...all, added]);
    setTimeout(() => setToasts(all => all.filter(each => each !== added)), TOAST_MS);
  };
  return html`
    <div class="toasts" role="status" aria-live="polite">${toasts.map(each => html`<div>${each.text}</div>`)}</div>`;
}

/**
 * @typedef {object} Confirmation
 * @property {string} title
 * @property {any} [text] the content below the title
 * @property {string} action the label of the confirm button
 * @property {{label: string, value?: string, [attribute: string]: any}} [input] a field and its HTML attributes
 * @property {(value: string) => Promise<any>} run performs the action. If it throws, the dialog stays open and shows
 *   the error, so the user's input isn't lost
 */

/** @type {(confirmation: Confirmation) => Promise<void>} resolves when the dialog closes */
export const confirm = confirmation => new Promise(resolve => mounted.openDialog({ ...confirmation, resolve }));

export function Dialogs() {
  const [confirmation, setConfirmation] = useState(null);
  mounted.openDialog = setConfirmation;
  const close = () => {
    confirmation.resolve();
    setConfirmation(null);
  };
  return confirmation && html`<${Dialog} key=${confirmation} ...${confirmation} onClose=${close} />`;
}

/** @param {Confirmation & {onClose: () => void}} props */
function Dialog({ title, text, action, input, run, onClose }) {
  const { label, value: initial = '', ...attributes } = input || {};
  const [value, setValue] = useState(initial);
  const [error, setError] = useState(null);
  const [busy, setBusy] = useState(false);
  const dialog = useRef();
  useEffect(() => dialog.current.showModal(), []);

  const submit = event => {
    event.preventDefault();
    setBusy(true);
    run(value).then(onClose, failure => {
      setError(failure);
      setBusy(false);
    });
  };
  const cancel = event => {
    event.preventDefault();
    if (!busy) {
      onClose();
    }
  };
  return html`
    <dialog ref=${dialog} aria-labelledby="question" onCancel=${cancel}>
      <form onSubmit=${submit}>
        <h2 id="question">${title}</h2>
        ${text && html`<div>${text}</div>`}
        ${input && html`
          <label class="field">${label}
            <input value=${value} onInput=${event => setValue(event.target.value)} autofocus ...${attributes} />
          </label>`}
        ${error && html`<div class="notice bad" role="alert">${error.message}</div>`}
        <div class="row">
          <button class="first" disabled=${busy}>${action}</button>
          <button type="button" disabled=${busy} onClick=${cancel}>Back</button>
        </div>
      </form>
    </dialog>`;
}
