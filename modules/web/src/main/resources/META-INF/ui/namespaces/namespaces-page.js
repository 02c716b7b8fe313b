// The Namespaces page: job counts, storage use and quotas.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { muted, Progress, table } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { loaded, Page } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { request } from '../lib/api.js';
import { byteSize, count, describeRate, plural } from '../lib/format.js';
import { namespacePath, query } from '../lib/links.js';
import { currentNamespace, DEFAULT, link } from '../lib/namespace.js';

/** @type {(namespace: Api.Namespace) => View} */
function quotasOf({ max_jobs: jobs, max_bytes: bytes, concurrency, create_rate: createRate, call_rate: callRate }) {
  const quotas = [
    jobs && plural(jobs, 'job'),
    bytes && `${byteSize(bytes)} of storage`,
    concurrency && plural(concurrency, 'concurrent call'),
    createRate && describeRate(createRate, 'new job'),
    callRate && describeRate(callRate, 'call'),
  ].filter(Boolean);
  return quotas.length > 0 ? quotas.map(text => html`<div>${text}</div>`) : muted('None');
}

/** @type {(namespace: Api.Namespace) => View} */
const storageOf = ({ name, bytes, max_bytes: limit, bytes_by_kind: kinds = {}, record_bytes: records }) =>
  bytes !== undefined && html`
  ${byteSize(bytes)}
  ${limit && html`
    <${Progress} label="Storage quota of ${name}" fraction=${bytes / limit} bad=${bytes >= limit * .9} />`}
  <div class="sub">
    ${Object.entries(kinds).filter(([, size]) => size > 0)
      .map(([kind, size]) => `${kind} ${byteSize(size)}`).join(', ')}
  </div>
  ${records ? html`<div class="sub">plus request records ${byteSize(records)}</div>` : null}`;

/** @param {PageProps} props */
export function NamespacesPage({ can, onNamespacesChange }) {
  const { source, pager } = usePages('/namespaces', 'namespaces', { size: 100, refreshSeconds: 10 });
  /** @param {Api.Namespace} namespace */
  const remove = ({ name, jobs }) => confirmAction({
    title: `Delete the namespace ${name}?`,
    text: `This deletes ${plural(jobs, 'job')} and all queues, calendars, secrets and keys in it.`,
    // A name needs no escaping. An escaped hyphen would make the pattern invalid, and browsers ignore such a pattern.
    inputs: jobs > 0 ? [{ label: 'Type its name to confirm', pattern: name, title: name, required: true }] : [],
    action: 'Delete',
    run: async () => {
      await request('DELETE', `${namespacePath(name)}${query({ force: jobs > 0 })}`);
      toast(`${name} was deleted.`);
      if (name === currentNamespace()) {
        location.assign(link(DEFAULT, '#/namespaces'));
      } else {
        onNamespacesChange();
        source.reload();
      }
    },
  });
  /** @param {Api.Namespace[]} namespaces */
  const list = namespaces => table(namespaces, [
    {
      label: 'Namespace',
      class: 'lead',
      cell: ({ name, deleting }) => html`
        <a class="main" href=${link(name, '#/jobs')}>${name}</a>
        ${deleting && html`<span class="state warn">Deleting</span>`}`,
    },
    { label: 'Jobs', class: 'number', cell: each => count(each.jobs) },
    { label: 'Storage', class: 'text', cell: storageOf },
    { label: 'Quotas', cell: quotasOf },
    can.manage && {
      label: 'Actions',
      class: 'actions',
      cell: each => !each.deleting && html`
        <a class="plain" href="#${namespacePath(each.name)}">Edit quotas</a>
        ${each.name !== DEFAULT && html`<${ActionButton} class="plain" run=${() => remove(each)}>Delete<//>`}`,
    },
  ], each => each.name);
  const actions = can.manage && html`<a class="button first" href="#/namespaces?new=1">New namespace</a>`;
  return html`
    <${Page} title="Namespaces" actions=${actions}>
      <section class="panel" aria-label="Namespaces">${loaded(source, ({ items }) => list(items))}${pager}</section>
    <//>`;
}
