// Components that all pages share.
import { html, useEffect, useState } from './standalone.module.js';
import { ConnectionError } from './api.js';
import { useConnection } from './connection.js';
import { toast } from './dialogs.js';
import { count, timeOfDay } from './format.js';
import { currentNamespace, DEFAULT, isAll } from './namespace.js';

/** @param {{title: string, actions?: any, children?: any}} props */
export function Page({ title, actions, children }) {
  useEffect(() => {
    const namespace = isAll() ? 'All namespaces' : currentNamespace();
    document.title = [title, namespace !== DEFAULT && namespace, 'Scheduled-DB'].filter(Boolean).join(' · ');
  }, [title]);
  return html`
    <div class="head">
      <h1 tabindex="-1" id="title">${title}</h1><span class="grow"></span>
      <div class="row">${actions}</div>
    </div>
    ${children}`;
}

/**
 * Renders loaded data. Until the data arrives it shows a loading indicator or the error. If a later refresh fails
 * or the connection is lost, it keeps the data and marks it as stale.
 * @template T
 * @param {{source: import('./use-data.js').Source<T>, render: (data: T) => any}} props
 */
export function Loaded({ source: { data, error, loadedAt }, render }) {
  const { lostAt } = useConnection();
  if (data === undefined) {
    return error ? html`<${ErrorNotice} error=${error} />` : html`<div class="empty" role="status">Loading…</div>`;
  }
  const stale = Boolean(error || lostAt);
  const cause = error && !(error instanceof ConnectionError) ? ` Refresh failed: ${error.message}` : '';
  return html`
    ${stale && html`<div class="notice warn" role="status">Stale data, loaded at ${timeOfDay(loadedAt)}.${cause}</div>`}
    <div class="stack ${stale ? 'stale' : ''}">${render(data)}</div>`;
}

/** @param {{title: string, actions?: any, children?: any, flush?: boolean}} props `flush` removes the padding */
export function Panel({ title, actions, children, flush }) {
  return html`
    <section class="panel" aria-label=${title}>
      <header><h2>${title}</h2><span class="grow"></span>${actions}</header>
      ${flush ? children : html`<div class="body">${children}</div>`}
    </section>`;
}

/**
 * A button for an asynchronous action. It is disabled while the action runs, so a double click can't repeat it, and
 * it shows a failure as a toast.
 * @param {{run: () => Promise<any>, children?: any, class?: string}} props
 */
export function ActionButton({ run, children, ...attributes }) {
  const [busy, setBusy] = useState(false);
  const click = () => {
    setBusy(true);
    run().catch(error => toast(error.message)).finally(() => setBusy(false));
  };
  return html`<button type="button" disabled=${busy} onClick=${click} ...${attributes}>${children}</button>`;
}

/** @param {{error?: Error|null}} props */
export const ErrorNotice = ({ error }) =>
  error ? html`<div class="notice bad" role="alert">${error.message}</div>` : null;

/** The namespace column, shown only in lists of all namespaces. */
export const NamespaceHeader = () => isAll() ? html`<th>Namespace</th>` : null;

/** @param {{of: {namespace?: string}}} props */
export const NamespaceCell = ({ of: { namespace = DEFAULT } }) =>
  isAll() ? html`<td class="namespace" title=${namespace}>${namespace}</td>` : null;

export const Empty = ({ children }) => html`<div class="empty">${children}</div>`;

/** @param {{value: number|string, label: string, href?: string, bad?: boolean}} props */
export function Tile({ value, label, href, bad }) {
  const classes = `tile ${bad ? 'bad' : ''}`;
  const content = html`<b>${typeof value === 'number' ? count(value) : value}</b><span>${label}</span>`;
  return href ? html`<a class=${classes} href=${href}>${content}</a>` : html`<div class=${classes}>${content}</div>`;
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

/**
 * A text filter that is applied on Enter or blur. It keeps the typed text while the page refreshes.
 * @param {{label: string, placeholder?: string, value?: string, onChange: (value: string) => void}} props
 */
export function FilterInput({ label, placeholder = label, value = '', onChange }) {
  const [text, setText] = useState(value);
  useEffect(() => setText(value), [value]);
  return html`
    <input class="short" aria-label=${label} placeholder=${placeholder} value=${text}
      onInput=${event => setText(event.target.value)} onChange=${event => onChange(event.target.value.trim())} />`;
}
