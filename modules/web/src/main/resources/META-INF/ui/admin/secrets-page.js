// The Secrets page. The server never returns a secret's value.
import { html } from '../standalone.module.js';
import { ActionButton, CodeBlock, CopyButton } from '../components/controls.js';
import { namespaceColumn, relativeTime, table } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { Empty, loaded, Page } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { find, request } from '../lib/api.js';
import { dateTime } from '../lib/format.js';
import { isAll, pathOf } from '../lib/namespace.js';

const SIGNING_KEY_BYTES = 32;
const NAME_INPUT = { label: 'Name', required: true, autocapitalize: 'off' };
const VALUE_INPUT = { label: 'Value', required: true, type: 'password', autocomplete: 'new-password' };

/** @type {(name: string) => string} */
const secretPath = name => `/secrets/${encodeURIComponent(name)}`;

/** @type {(name: string, value: string) => Promise<void>} */
async function create(name, value) {
  if (await find(secretPath(name))) {
    throw new Error(`The secret ${name} already exists. Use "Replace" to change its value.`);
  }
  await request('PUT', secretPath(name), { value });
  toast(`The secret ${name} was stored.`);
}

const addSecret = () => confirmAction({
  title: 'New secret',
  text: html`Jobs refer to it as <code>{secret:NAME}</code> in a header or URL. Its value can't be read again.`,
  inputs: [NAME_INPUT, VALUE_INPUT],
  action: 'Store',
  run: (name, value) => create(name.trim(), value),
});

function addSigningSecret() {
  const value = `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(SIGNING_KEY_BYTES))))}`;
  return confirmAction({
    title: 'New signing secret',
    text: html`
      <p>Copy this random value to your receiver now. It can't be shown again.</p>
      <${CodeBlock} text=${value} label="the secret" />`,
    inputs: [NAME_INPUT],
    action: 'Store',
    run: name => create(name.trim(), value),
  });
}

/** @type {(secret: Api.Secret) => Promise<void>} */
const replace = secret => confirmAction({
  title: `Replace the value of ${secret.name}`,
  inputs: [VALUE_INPUT, { label: 'Also sign with the old value for (optional)', placeholder: 'such as 7d' }],
  action: 'Replace',
  run: async (value, overlap) => {
    await request('PUT', pathOf(secret, secretPath(secret.name)), { value, overlap: overlap.trim() || undefined });
    toast(`The secret ${secret.name} was replaced.`);
  },
});

/** @type {(secret: Api.Secret) => Promise<void>} */
const remove = secret => confirmAction({
  title: `Delete the secret ${secret.name}?`,
  text: 'The calls of jobs that still refer to it will fail.',
  action: 'Delete',
  risky: true,
  run: async () => {
    await request('DELETE', pathOf(secret, secretPath(secret.name)));
    toast(`${secret.name} was deleted.`);
  },
});

/** @param {PageProps} props */
export function SecretsPage({ can }) {
  const { source, pager } = usePages('/secrets', 'secrets', { size: 100 });
  /** @type {(label: string, classes: string, run: () => Promise<void>) => View} */
  const button = (label, classes, run) =>
    html`<${ActionButton} class=${classes} run=${() => run().then(source.reload)}>${label}<//>`;
  /** @param {Api.Secret[]} secrets */
  const list = secrets => table(secrets, [
    { label: 'Secret', class: 'lead', cell: ({ name }) => html`<span class="main">${name}</span>` },
    namespaceColumn(),
    {
      label: 'Reference',
      class: 'text',
      cell: ({ name }) => html`
        <code>{secret:${name}}</code><${CopyButton} text="{secret:${name}}" label="the reference to ${name}" />`,
    },
    {
      label: 'Updated',
      cell: ({ updated_at: updatedAt, previous_valid_until: overlap }) => html`
        ${relativeTime(updatedAt)}
        ${overlap && html`<div class="sub">Old value signs until ${dateTime(overlap)}</div>`}`,
    },
    can.write && {
      label: 'Actions',
      class: 'actions',
      cell: each => [button('Replace', 'plain', () => replace(each)), button('Delete', 'plain', () => remove(each))],
    },
  ], each => `${each.namespace}/${each.name}`);
  const actions = can.write && !isAll()
    && [button('New signing secret', '', addSigningSecret), button('New secret', 'first', addSecret)];
  return html`
    <${Page} title="Secrets" actions=${actions}>
      <section class="panel" aria-label="Secrets">
        ${loaded(source, ({ items }) => items.length > 0 ? list(items) : html`
          <${Empty}>No secrets. Store passwords and signing keys here, so that jobs don't contain them.<//>`)}
        ${pager}
      </section>
    <//>`;
}
