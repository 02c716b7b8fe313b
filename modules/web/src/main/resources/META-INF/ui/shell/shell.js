// The frame around every page: the menu and the banners.
import { html, useEffect, useState } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { icon } from '../components/icons.js';
import { get } from '../lib/api.js';
import { HEARTBEAT_SECONDS, HEARTBEAT_TIMEOUT_MS } from '../lib/connection.js';
import { isAll } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { ConnectionBanner, DeliveryPauseBanner, OpenAccessBanner, StorageHoldBanner } from './banners.js';
import { LazyPage } from './lazy-page.js';
import { NamespaceMenu } from './namespace-menu.js';
import { loaderOf, SECTIONS, useRoute } from './routes.js';

/** @type {(user: User) => Rights} */
function rightsOf(user) {
  /** @param {string} scope */
  const has = scope => Boolean(user.scopes?.some(each => each === scope || each === 'admin'));
  return {
    write: has('write'),
    trigger: has('trigger'),
    admin: has('admin'),
    all: !user.bound,
    manage: Boolean(user.manages_cluster),
    cluster: Boolean(user.sees_cluster),
    overview: Boolean(user.sees_cluster) && (isAll() || user.namespaces.length < 2),
  };
}

function ThemeSelect() {
  const [theme, setTheme] = useState(localStorage.getItem('theme') || '');
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    localStorage.setItem('theme', theme);
  }, [theme]);
  return html`
    <label>Theme <select aria-label="Theme" value=${theme} onChange=${event => setTheme(event.target.value)}>
      <option value="">System</option><option value="light">Light</option><option value="dark">Dark</option>
    </select></label>`;
}

/** @param {{user: User, can: Rights, route: Route, onSignOut: () => Promise<void>}} props */
function Sidebar({ user, can, route, onSignOut }) {
  const [expanded, setExpanded] = useState(false);
  const sections = SECTIONS.filter(({ inMenu }) => !inMenu || inMenu(can, user));
  const administration = sections.filter(each => each.isAdministration);
  /** @param {import('./routes.js').Section} section */
  const entry = ({ name, label, icon: symbol }) => html`
    <a href="#/${name}" aria-current=${name === route.page ? 'page' : undefined}
      onClick=${() => setExpanded(false)}>${icon(symbol)}${label}</a>`;
  return html`
    <header class="side ${expanded ? 'expanded' : ''}">
      <a class="brand" href="#/now"><img src="icon.svg" alt="" />Scheduled-DB</a>
      <button class="menu" aria-expanded=${String(expanded)} onClick=${() => setExpanded(!expanded)}>Menu</button>
      <${NamespaceMenu} user=${user} />
      <nav aria-label="Pages">
        ${sections.filter(each => !each.isAdministration).map(entry)}
        ${administration.length > 0 && html`<small>Administration</small>`}
        ${administration.map(entry)}
      </nav>
      <div class="foot">
        <${ThemeSelect} />
        ${user.signed_in && html`
          <div>
            ${user.name}${!can.write && !can.trigger && ' (read only)'}${' '}
            <${ActionButton} class="plain" run=${onSignOut}>Sign out<//>
          </div>`}
        <div>${user.node_id} · ${user.version}</div>
      </div>
    </header>`;
}

/** @param {{user: User, onSignOut: () => Promise<void>, onNamespacesChange: () => void}} props */
export function Shell({ user, onSignOut, onNamespacesChange }) {
  const route = useRoute();
  // This request is also the heartbeat that detects connection loss on pages that don't refresh their data.
  const deliveries = useData(() => get('/deliveries', HEARTBEAT_TIMEOUT_MS), [], HEARTBEAT_SECONDS);
  const can = rightsOf(user);
  const pageKey = JSON.stringify([route.page, route.rest, ['edit', 'new', 'id'].map(name => route.search.has(name))]);
  /** @param {Event} event */
  const skipNavigation = event => {
    event.preventDefault();
    document.getElementById('title')?.focus();
  };
  return html`
    <a class="skip" href="#title" onClick=${skipNavigation}>Skip to content</a>
    <div class="frame">
      <${Sidebar} user=${user} can=${can} route=${route} onSignOut=${onSignOut} />
      <main>
        <${ConnectionBanner} heartbeatError=${deliveries.error} />
        <${OpenAccessBanner} user=${user} />
        <${DeliveryPauseBanner} deliveries=${deliveries} can=${can} />
        <${StorageHoldBanner} deliveries=${deliveries} />
        <${LazyPage} key=${pageKey} load=${loaderOf(route)} route=${route} user=${user} can=${can}
          deliveries=${deliveries} onNamespacesChange=${onNamespacesChange} />
      </main>
    </div>`;
}
