// The structure of a page, and its loading, empty, error and stale states.
import { html, useEffect, useLayoutEffect } from '../standalone.module.js';
import { ConnectionError } from '../lib/api.js';
import { useConnection } from '../lib/connection.js';
import { timeOfDay } from '../lib/format.js';
import { currentNamespace, DEFAULT, isAll } from '../lib/namespace.js';

/** The first page leaves the focus at the start of the document. Later pages move it to their title. */
let isFirstPage = true;

/** @param {{title: string, parent?: [label: string, href: string], actions?: View, children?: View}} props */
export function Page({ title, parent, actions, children }) {
  useEffect(() => {
    const namespace = isAll() ? 'All namespaces' : currentNamespace();
    document.title = [title, namespace !== DEFAULT && namespace, 'Scheduled-DB'].filter(Boolean).join(' · ');
  }, [title]);
  useLayoutEffect(() => {
    if (!isFirstPage) {
      if (!document.activeElement?.matches('main [type=search]')) {
        document.getElementById('title')?.focus({ preventScroll: true });
      }
      scrollTo(0, 0);
    }
    isFirstPage = false;
  }, []);
  return html`
    <div class="head">
      <div class="grow">
        ${parent && html`<a class="parent" href=${parent[1]}>${parent[0]}</a>`}
        <h1 tabindex="-1" id="title">${title}</h1>
      </div>
      <div class="row">${actions}</div>
    </div>
    ${children}`;
}

export const Loading = () => html`<div class="empty loading" role="status">Loading…</div>`;

/** @param {{source: Source<unknown>, content: (data: unknown) => View}} props */
function Loaded({ source: { data, error, loadedAt }, content }) {
  const { lostAt } = useConnection();
  if (data === undefined || !loadedAt) {
    return error ? html`<${ErrorNotice} error=${error} />` : html`<${Loading} />`;
  }
  const stale = Boolean(error || lostAt);
  const cause = error && !(error instanceof ConnectionError) ? ` Refresh failed: ${error.message}` : '';
  return html`
    ${stale && html`<div class="notice warn" role="status">Stale data, loaded at ${timeOfDay(loadedAt)}.${cause}</div>`}
    <div class="stack ${stale ? 'stale' : ''}">${content(data)}</div>`;
}

/**
 * Renders loaded data. Until the data arrives it shows a loading indicator or the error. If a later refresh fails
 * or the connection is lost, it keeps the data and marks it as stale.
 * @template T
 * @param {Source<T>} source
 * @param {(data: T) => View} content
 */
export const loaded = (source, content) => html`<${Loaded} source=${source} content=${content} />`;

/** @param {{title: string, actions?: View, children?: View, flush?: boolean}} props `flush` removes the padding */
export function Panel({ title, actions, children, flush }) {
  return html`
    <section class="panel" aria-label=${title}>
      <header><h2>${title}</h2><span class="grow"></span>${actions}</header>
      ${flush ? children : html`<div class="body">${children}</div>`}
    </section>`;
}

/** @type {(text: string) => string} the server's messages start in lowercase, often with a name that must stay so */
export const asSentence = text => /^(the|this|that|there|an?|no|only|you|your|all|its) /.test(text)
  ? text.charAt(0).toUpperCase() + text.slice(1)
  : text;

/** @param {{error?: Error|null}} props */
export const ErrorNotice = ({ error }) =>
  error ? html`<div class="notice bad" role="alert">${asSentence(error.message)}</div>` : null;

/** @param {{children: View}} props */
export const Empty = ({ children }) => html`<div class="empty">${children}</div>`;
