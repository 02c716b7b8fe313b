// Buttons, tabs and copyable text.
import { html, useRef, useState } from '../standalone.module.js';
import { toast } from './dialogs.js';

/**
 * A button for an asynchronous action. It ignores clicks while the action runs, so a double click can't repeat it,
 * and it shows a failure as a toast. It isn't `disabled` meanwhile, because that would drop the keyboard focus.
 * @param {{run: () => Promise<unknown>, children?: View, class?: string}} props
 */
export function ActionButton({ run, children, ...attributes }) {
  const [busy, setBusy] = useState(false);
  const running = useRef(false);
  const click = async () => {
    if (!running.current) {
      running.current = true;
      setBusy(true);
      await run().catch(error => toast(error.message));
      running.current = false;
      setBusy(false);
    }
  };
  return html`
    <button type="button" aria-disabled=${String(busy)} onClick=${click} ...${attributes}>${children}</button>`;
}

/** @param {{label: string, options: [string, string][], value: string, onChange: (key: string) => void}} props */
export function Tabs({ label, options, value, onChange }) {
  return html`
    <div class="tabs" role="group" aria-label=${label}>
      ${options.map(([key, text]) => html`
        <button type="button" aria-pressed=${String(key === value)}
          onClick=${() => key !== value && onChange(key)}>${text}</button>`)}
    </div>`;
}

/** @param {string} text */
async function copy(text) {
  if (await navigator.clipboard?.writeText(text).then(() => true, () => false)) {
    return;
  }
  // Pages that are served over plain HTTP have no clipboard API, but they can intercept the copy command.
  /** @param {ClipboardEvent} event */
  const intercept = event => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', intercept);
  const copied = document.execCommand('copy');
  document.removeEventListener('copy', intercept);
  if (!copied) {
    throw new Error('The browser refused to copy. Select the text and copy it yourself.');
  }
}

/** @param {{text: string, label: string}} props `label` names what is copied */
export const CopyButton = ({ text, label }) => html`
  <${ActionButton} class="plain" aria-label="Copy ${label}"
    run=${() => copy(text).then(() => toast('Copied to the clipboard.'))}>Copy<//>`;

/** @param {{text: string, label: string, exact?: string}} props `exact` is copied instead of the formatted `text` */
export const CodeBlock = ({ text, label, exact = text }) => html`
  <div class="code">
    <pre tabindex="0" data-label=${label}>${text}</pre><${CopyButton} text=${exact} label=${label} />
  </div>`;
