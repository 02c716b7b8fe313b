// The namespace selector.
import { html, useRef, useState } from '../standalone.module.js';
import { get } from '../lib/api.js';
import { query } from '../lib/links.js';
import { ALL, currentNamespace, DEFAULT, isAll, link } from '../lib/namespace.js';

/** The Namespaces page lists the rest. */
const MAX_ENTRIES = 1_000;
const MAX_ENTRIES_WITHOUT_SEARCH = 10;

/**
 * Adds the namespaces that the user can select to a session. A user without access to the default namespace is sent
 * to the first accessible one.
 * @param {Api.Session} user
 * @returns {Promise<User>}
 */
export async function withNamespaces(user) {
  if (!user.scopes?.length) {
    return { ...user, namespaces: [], seesAll: false, more: false };
  }
  const { namespaces = [DEFAULT] } = user;
  const seesAll = namespaces.includes('*');
  const seesDefault = seesAll || namespaces.includes(DEFAULT);
  if (!seesDefault && !new URLSearchParams(location.search).get('namespace')) {
    history.replaceState(null, '', link(namespaces[0], location.hash));
  }
  /** @type {Api.NamespacePage} */
  const page = await get(`/namespaces${query({ limit: MAX_ENTRIES })}`).catch(() => ({ namespaces: [] }));
  const names = page.namespaces.filter(each => !each.deleting).map(each => each.name);
  const selectable = new Set([...(seesDefault ? [DEFAULT] : []), ...names, currentNamespace()]);
  selectable.delete(ALL);
  // Older nodes don't return sees_cluster.
  return { sees_cluster: !user.bound, ...user, seesAll, namespaces: [...selectable], more: Boolean(page.next_cursor) };
}

/** @type {(name: string) => string} the current page in another namespace; a detail page leads to its list */
const samePageIn = name => link(name, location.hash.replace(/^(#\/[^/?]*)\/.*/, '$1'));

/** @param {{user: User}} props */
export function NamespaceMenu({ user: { namespaces, seesAll, more } }) {
  const [search, setSearch] = useState('');
  const menu = useRef(/** @type {HTMLElement|null} */ (null));
  const current = isAll() ? 'All namespaces' : currentNamespace();
  if (namespaces.length < 2 && !isAll()) {
    return current === DEFAULT ? null : html`<div class="only-namespace">Namespace: <b>${current}</b></div>`;
  }
  const matches = namespaces.filter(name => name.includes(search.trim().toLowerCase()));
  /** @type {(name: string, label: string) => View} */
  const entry = (name, label) => html`
    <a href=${samePageIn(name)} aria-current=${name === currentNamespace() ? 'true' : undefined}>${label}</a>`;
  /** @param {Event} event */
  const submit = event => {
    event.preventDefault();
    if (matches.length > 0) {
      location.assign(samePageIn(matches[0]));
    }
  };
  return html`
    <button class="choice" popovertarget="namespaces" aria-label="Namespace: ${current}">
      <span>${current}</span>
    </button>
    <form id="namespaces" popover="auto" ref=${menu} onSubmit=${submit}
      onClick=${event => event.target.closest('a') && menu.current?.hidePopover()}>
      ${namespaces.length > MAX_ENTRIES_WITHOUT_SEARCH && html`
        <input placeholder="Search" aria-label="Search namespaces" autocomplete="off" autofocus value=${search}
          onInput=${event => setSearch(event.target.value)} />`}
      ${seesAll && !search && entry(ALL, 'All namespaces')}
      ${matches.map(name => entry(name, name))}
      ${more && html`<a href="#/namespaces">More…</a>`}
    </form>`;
}
