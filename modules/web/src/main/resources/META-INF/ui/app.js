// The application shell: session, routing and navigation.
import { html, render, useEffect, useState } from './standalone.module.js';
import { get, request, session } from './api.js';
import { ConnectionBanner, DeliveryPauseBanner } from './banners.js';
import { Calendars } from './calendars.js';
import { Cluster } from './cluster.js';
import { useConnection } from './connection.js';
import { Dialogs, Toasts } from './dialogs.js';
import { Failures } from './failures.js';
import { JobPage } from './job.js';
import { Jobs } from './jobs.js';
import { isAll } from './namespace.js';
import { NamespaceMenu, withNamespaces } from './namespace-menu.js';
import { Namespaces } from './namespaces.js';
import { Overview } from './overview.js';
import { ActionButton, Empty, Loaded, Page } from './parts.js';
import { Queues } from './queues.js';
import { completeSignIn, forgetProvider, renewSession, SignIn } from './sign-in.js';
import { Timeline } from './timeline.js';
import { useData } from './use-data.js';

const HEARTBEAT_SECONDS = 5;
const HEARTBEAT_TIMEOUT_MS = 12_000;

/**
 * @typedef {object} Route
 * @property {string} page the first segment of the URL fragment
 * @property {string[]} rest the remaining segments
 * @property {URLSearchParams} search
 *
 * @typedef {object} Permissions
 * @property {boolean} write
 * @property {boolean} trigger
 * @property {boolean} admin
 * @property {boolean} all the key isn't restricted to some jobs
 * @property {boolean} manage may change the cluster
 * @property {boolean} cluster may see cluster-wide data
 * @property {boolean} overview cluster-wide statistics match the selected namespace
 *
 * @typedef {object} PageProps
 * @property {Route} route
 * @property {Permissions} can
 * @property {import('./banners.js').Deliveries} deliveries
 * @property {() => void} onNamespacesChange
 */

const hasSeveralNamespaces = user => user.namespaces.length > 1;
const seesCluster = user => user.sees_cluster;

/** `inMenu` decides which users see the menu entry; by default, all do. */
const PAGES = [
  { name: 'now', label: 'Overview', component: Overview },
  { name: 'timeline', label: 'Timeline', component: Timeline, inMenu: seesCluster },
  { name: 'jobs', label: 'Jobs', component: Jobs, detail: JobPage },
  { name: 'failures', label: 'Failures', component: Failures },
  { name: 'queues', label: 'Queues', component: Queues },
  { name: 'calendars', label: 'Calendars', component: Calendars },
  { name: 'namespaces', label: 'Namespaces', component: Namespaces, inMenu: hasSeveralNamespaces },
  { name: 'cluster', label: 'Cluster', component: Cluster, inMenu: seesCluster },
];

const NotFound = () => html`
  <${Page} title="Page not found">
    <div class="panel"><${Empty}>The dashboard has no such page. <a href="#/now">Go to the overview</a><//></div>
  <//>`;

/** @returns {Route} */
function currentRoute() {
  const [, path, search] = /^#?\/?([^?]*)\??(.*)$/.exec(location.hash);
  const [page, ...rest] = path.split('/').filter(Boolean);
  try {
    return { page: page || 'now', rest: rest.map(decodeURIComponent), search: new URLSearchParams(search) };
  } catch {
    return { page: 'malformed', rest: [], search: new URLSearchParams() };
  }
}

/** @returns {Route} */
function useRoute() {
  const [route, setRoute] = useState(currentRoute());
  useEffect(() => {
    const navigate = () => {
      setRoute(currentRoute());
      // Changing a filter also changes the URL, but must not take the focus away from the filter.
      if (!document.activeElement.closest('[role=search]')) {
        document.querySelector('#title')?.focus({ preventScroll: true });
      }
      scrollTo(0, 0);
    };
    addEventListener('hashchange', navigate);
    return () => removeEventListener('hashchange', navigate);
  }, []);
  return route;
}

/** @param {KeyboardEvent} event */
function focusSearchOnSlash(event) {
  if (event.key !== '/' || /INPUT|TEXTAREA|SELECT/.test(event.target.tagName)) {
    return;
  }
  event.preventDefault();
  const search = document.querySelector('input[type=search]');
  if (search) {
    search.focus();
  } else {
    location.hash = '#/jobs';
  }
}

/** @returns {Permissions} */
function permissions(user) {
  const has = scope => user.scopes.includes(scope) || user.scopes.includes('admin');
  return {
    write: has('write'),
    trigger: has('trigger'),
    admin: has('admin'),
    all: !user.bound,
    manage: user.manages_cluster,
    cluster: user.sees_cluster,
    overview: user.sees_cluster && (isAll() || !hasSeveralNamespaces(user)),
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

/** @param {{user: object, onSignOut: () => Promise<void>, onNamespacesChange: () => void}} props */
function Shell({ user, onSignOut, onNamespacesChange }) {
  const route = useRoute();
  // This request is also the heartbeat that detects connection loss on pages that don't refresh their data.
  const deliveries = useData(() => get('/deliveries', HEARTBEAT_TIMEOUT_MS), [], HEARTBEAT_SECONDS);
  const can = permissions(user);
  const page = PAGES.find(({ name }) => name === route.page);
  const component = (route.rest.length > 0 && page?.detail) || page?.component || NotFound;
  const skipNavigation = event => {
    event.preventDefault();
    document.querySelector('#title').focus();
  };
  return html`
    <a class="skip" href="#title" onClick=${skipNavigation}>Skip to content</a>
    <div class="frame">
      <header class="side">
        <a class="brand" href="#/now"><img src="icon.svg" alt="" />Scheduled-DB</a>
        <${NamespaceMenu} user=${user} />
        <nav aria-label="Pages">
          ${PAGES.filter(({ inMenu }) => !inMenu || inMenu(user)).map(({ name, label }) => html`
            <a href="#/${name}" aria-current=${name === route.page ? 'page' : undefined}>${label}</a>`)}
        </nav>
        <div class="foot">
          <${ThemeSelect} />
          ${user.signed_in && html`
            <div>
              ${user.name}${!can.write && ' (read only)'} <${ActionButton} class="plain" run=${onSignOut}>Sign out<//>
            </div>`}
          <div class="phone-off">${user.node_id} · ${user.version}</div>
        </div>
      </header>
      <main>
        <${ConnectionBanner} heartbeatError=${deliveries.error} />
        <${DeliveryPauseBanner} deliveries=${deliveries} can=${can} />
        <${component} key=${[route.page, ...route.rest].join('/')} route=${route} can=${can} deliveries=${deliveries}
          onNamespacesChange=${onNamespacesChange} />
      </main>
    </div>`;
}

/** @param {{signInError: Error|null}} props */
function App({ signInError }) {
  const source = useData(() => get('/session', HEARTBEAT_TIMEOUT_MS).then(withNamespaces), []);
  const { data: user, reload } = source;
  const { lostAt } = useConnection();
  session.onExpired = () => renewSession().catch(reload);

  // After sign-in, the shell's heartbeat detects when the server is back. Until then, the session is polled.
  const needsPolling = !user?.scopes?.length && Boolean(lostAt);
  useEffect(() => {
    const timer = needsPolling && setInterval(reload, HEARTBEAT_SECONDS * 1_000);
    return () => clearInterval(timer);
  }, [needsPolling]);

  const signOut = async () => {
    forgetProvider();
    await request('DELETE', '/session');
    reload();
  };
  if (!user) {
    return html`<main><${ConnectionBanner} /><${Loaded} source=${source} /></main>`;
  }
  if (!user.scopes) {
    return html`<${SignIn} user=${user} initialError=${signInError} onSignedIn=${reload} />`;
  }
  if (user.signed_in && !user.scopes.length) {
    return html`
      <main class="sign-in"><div class="notice" role="alert">
        You are signed in as ${user.name}, but you have no role. Ask your Scheduled-DB administrator for access.
        ${user.no_role_reason && html`<p>Reason: ${user.no_role_reason}</p>`}
        ${' '}<${ActionButton} run=${signOut}>Sign out<//>
      </div></main>`;
  }
  return html`<${Shell} user=${user} onSignOut=${signOut} onNamespacesChange=${reload} />`;
}

// Apply the theme before the first paint.
document.documentElement.dataset.theme = localStorage.getItem('theme') || '';
addEventListener('keydown', focusSearchOnSlash);
completeSignIn().then(() => null, error => error).then(signInError =>
  render(html`<${App} signInError=${signInError} /><${Toasts} /><${Dialogs} />`, document.body));
