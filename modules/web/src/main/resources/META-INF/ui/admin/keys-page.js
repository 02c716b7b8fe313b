// The API keys page.
import { html } from '../standalone.module.js';
import { ActionButton, CodeBlock } from '../components/controls.js';
import { muted, relativeTime, table } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { Empty, loaded, Page } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { post, request } from '../lib/api.js';
import { dateTime } from '../lib/format.js';
import { query } from '../lib/links.js';

/** @type {(issued: Api.IssuedKey) => Promise<void>} shows a key's secret value, which the server returns only once */
export const showIssuedKey = ({ name, key }) => confirmAction({
  title: `The key ${name}`,
  text: html`<p>Copy the key now. It can't be shown again.</p><${CodeBlock} text=${key} label="the key" />`,
  action: 'Done',
});

/** @type {(key: Api.Key) => Promise<void>} */
async function rotate({ id, name }) {
  /** @type {Api.IssuedKey[]} */
  const issued = [];
  await confirmAction({
    title: `Rotate the key ${name}?`,
    text: 'The key gets a new value. The old value stays valid for a while, so that clients can switch one at a time.',
    inputs: [{ label: 'Keep the old value for (0s revokes it now)', value: '24h', required: true }],
    action: 'Rotate',
    run: async overlap =>
      issued.push(await post(`/keys/${encodeURIComponent(id)}/rotate`, { overlap: overlap.trim() })),
  });
  await Promise.all(issued.map(showIssuedKey));
}

/** @type {(key: Api.Key) => Promise<void>} */
const remove = ({ id, name }) => confirmAction({
  title: `Delete the key ${name}?`,
  text: 'Clients and dashboard sessions that use it lose access immediately.',
  action: 'Delete',
  risky: true,
  run: async () => {
    await request('DELETE', `/keys/${encodeURIComponent(id)}`);
    toast(`${name} was deleted.`);
  },
});

/** @type {(key: Api.Key) => View} */
function restrictionsOf({ namespaces = [], queues, labels }) {
  const restrictions = [
    namespaces.length > 0 && (namespaces.includes('*') ? 'All namespaces' : `Namespaces: ${namespaces.join(', ')}`),
    queues.length > 0 && `Queues: ${queues.join(', ')}`,
    ...Object.entries(labels).map(([key, value]) => `Label ${key}:${value}`),
  ];
  return restrictions.filter(Boolean).map(text => html`<div class="sub">${text}</div>`);
}

/** @type {(key: Api.Key) => View} */
const expiryOf = ({ expires_at: expiry, previous_valid_until: overlap }) => html`
  ${expiry && Date.parse(expiry) < Date.now()
    ? html`<span class="state bad">Expired</span>`
    : expiry ? relativeTime(expiry) : muted('Never')}
  ${overlap && html`<div class="sub">Old value valid until ${dateTime(overlap)}</div>`}`;

/** @param {PageProps} props */
export function KeysPage({ user, can }) {
  const { source, pager } = usePages('/keys', 'keys', { size: 100 });
  /** @param {Api.Key[]} keys */
  const list = keys => table(keys, [
    {
      label: 'Key',
      class: 'lead',
      cell: key => html`<bdi class="main">${key.name}</bdi><div class="sub"><code>${key.prefix}…</code></div>`,
    },
    {
      label: 'Access',
      class: 'text',
      cell: key => html`${key.scopes.map(scope => html`<span class="tag">${scope}</span>`)}${restrictionsOf(key)}`,
    },
    { label: 'Created', cell: key => relativeTime(key.created_at) },
    { label: 'Last used', cell: key => key.last_used_at ? relativeTime(key.last_used_at) : muted('Never') },
    { label: 'Expires', cell: expiryOf },
    {
      label: 'Actions',
      class: 'actions',
      cell: key => html`
        ${can.cluster && html`<a class="plain" href="#/audit${query({ actor: key.id })}">Activity</a>`}
        <${ActionButton} class="plain" run=${() => rotate(key).then(source.reload)}>Rotate<//>
        <${ActionButton} class="plain" run=${() => remove(key).then(source.reload)}>Delete<//>`,
    },
  ], key => key.id);
  return html`
    <${Page} title="API keys" actions=${source.data && html`<a class="button first" href="#/keys?new=1">New key</a>`}>
      ${user.auth !== 'required' && html`
        <div class="notice warn">
          This node accepts requests without a key. To require keys, start it with <code>ADMIN_KEY_FILE</code>.
        </div>`}
      <section class="panel" aria-label="API keys">
        ${loaded(source, ({ items }) => items.length > 0
          ? list(items)
          : html`<${Empty}>No API keys. Create one for each application or person that needs access.<//>`)}
        ${pager}
      </section>
    <//>`;
}
