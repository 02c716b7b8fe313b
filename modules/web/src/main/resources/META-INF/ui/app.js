// The entry point. It loads the session, and then shows the sign-in form or the pages.
import { html, render, useEffect } from './standalone.module.js';
import { ActionButton } from './components/controls.js';
import { Dialogs, Toasts, warn } from './components/dialogs.js';
import { loaded } from './components/page.js';
import { apiEvents, get, request } from './lib/api.js';
import { HEARTBEAT_SECONDS, HEARTBEAT_TIMEOUT_MS, useConnection } from './lib/connection.js';
import { moveOnArrow, searchOnSlash } from './lib/shortcuts.js';
import { useData } from './lib/use-data.js';
import { ConnectionBanner } from './shell/banners.js';
import { withNamespaces } from './shell/namespace-menu.js';
import { Shell } from './shell/shell.js';
import { completeSignIn, forgetProvider, renewSession, SignIn } from './shell/sign-in.js';

/** @param {{signInError: Error|null}} props */
function App({ signInError }) {
  const source = useData(() => get('/session', HEARTBEAT_TIMEOUT_MS).then(withNamespaces), []);
  const { data: user, reload } = source;
  const { lostAt } = useConnection();
  apiEvents.onSessionExpired = () => renewSession().catch(reload);

  // After sign-in, the shell's heartbeat detects when the server is back. Until then, the session is polled.
  const needsPolling = !user?.scopes?.length && Boolean(lostAt);
  useEffect(() => {
    const timer = needsPolling ? setInterval(reload, HEARTBEAT_SECONDS * 1_000) : undefined;
    return () => clearInterval(timer);
  }, [needsPolling]);

  const signOut = async () => {
    forgetProvider();
    await request('DELETE', '/session');
    reload();
  };
  if (!user) {
    return html`<main><${ConnectionBanner} />${loaded(source, () => null)}</main>`;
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
addEventListener('keydown', searchOnSlash);
addEventListener('keydown', moveOnArrow);
apiEvents.onWarning = warn;
completeSignIn().then(() => null, error => error).then(signInError =>
  render(html`<${App} signInError=${signInError} /><${Toasts} /><${Dialogs} />`, document.body));
