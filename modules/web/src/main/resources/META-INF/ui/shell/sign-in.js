// Sign-in with an API key or through an OpenID Connect identity provider.
import { html, useEffect, useState } from '../standalone.module.js';
import { ErrorNotice } from '../components/page.js';
import { post } from '../lib/api.js';
import { ConnectionBanner } from './banners.js';

// Keys in sessionStorage.
const PENDING_SIGN_IN = 'sign-in';
const USES_PROVIDER = 'signed-in-by-provider';

const returnUrl = () => location.origin + location.pathname;

async function redirectToProvider() {
  const { url, memory } = await post('/session/sign-in', { return_url: returnUrl() });
  sessionStorage.setItem(PENDING_SIGN_IN, JSON.stringify({ memory, at: location.search + location.hash }));
  location.assign(url);
}

/** Completes the sign-in if the identity provider has just redirected to this page. */
export async function completeSignIn() {
  const callback = new URLSearchParams(location.search);
  if (!callback.has('state')) {
    return;
  }
  const pending = JSON.parse(sessionStorage.getItem(PENDING_SIGN_IN) || '{}');
  sessionStorage.removeItem(PENDING_SIGN_IN);
  history.replaceState(null, '', location.pathname + (pending.at || ''));
  if (!callback.has('code')) {
    const reason = callback.get('error_description') || callback.get('error');
    throw new Error(reason || 'The identity provider rejected the sign-in.');
  }
  await post('/session', {
    code: callback.get('code'),
    state: callback.get('state'),
    memory: pending.memory || 'none',
    return_url: returnUrl(),
  });
  sessionStorage.setItem(USES_PROVIDER, 'yes');
}

/** Replaces an expired token. The identity provider usually issues a new one without prompting the user. */
export async function renewSession() {
  if (!sessionStorage.getItem(USES_PROVIDER)) {
    throw new Error('Only a session from an identity provider can be renewed.');
  }
  forgetProvider();
  await redirectToProvider();
}

export const forgetProvider = () => sessionStorage.removeItem(USES_PROVIDER);

/** @param {{user: User, initialError: Error|null, onSignedIn: () => void}} props */
export function SignIn({ user, initialError, onSignedIn }) {
  const [key, setKey] = useState('');
  const [error, setError] = useState(initialError);
  useEffect(() => {
    document.title = 'Sign in · Scheduled-DB';
  }, []);
  /** @param {Event} event */
  const submit = event => {
    event.preventDefault();
    post('/session', { key: key.trim() }).then(onSignedIn, setError);
  };
  const provider = user.identity_provider;
  return html`
    <main class="sign-in">
      <form onSubmit=${submit}>
        <h1>Scheduled-DB</h1>
        <${ConnectionBanner} />
        <${ErrorNotice} error=${error} />
        ${provider && html`
          <button type="button" class="first" autofocus onClick=${() => redirectToProvider().catch(setError)}>
            Sign in with ${new URL(provider.issuer).host}
          </button>
          <p class="or">or</p>`}
        <label class="field">API key
          <input type="password" autocomplete="current-password" value=${key} required autofocus=${!provider}
            onInput=${event => setKey(event.target.value)} />
        </label>
        <button class=${provider ? '' : 'first'}>Sign in</button>
        <small>
          Create a key with <code>scheduled-db keys create</code>. The <code>read</code> scope gives read-only access.
        </small>
      </form>
    </main>`;
}
