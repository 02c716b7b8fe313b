// The Namespaces page: job counts and limits.
import { html, useState } from './standalone.module.js';
import { get, query, request } from './api.js';
import { confirm, toast } from './dialogs.js';
import { count, plural } from './format.js';
import { currentNamespace, DEFAULT, link } from './namespace.js';
import { describeLimits, NamespaceForm } from './namespace-form.js';
import { ActionButton, Loaded, Page, Panel } from './parts.js';
import { useData } from './use-data.js';

const PAGE_SIZE = 1_000;

/** @param {number} limit */
async function load(limit) {
  const namespaces = [];
  let cursor;
  do {
    const page = await get(`/namespaces${query({ limit: PAGE_SIZE, cursor })}`);
    namespaces.push(...page.namespaces);
    cursor = page.next_cursor;
  } while (cursor && namespaces.length < limit);
  return { namespaces, more: Boolean(cursor) };
}

/** @param {import('./app.js').PageProps} props */
export function Namespaces({ route: { rest: [name], search }, can, onNamespacesChange }) {
  return name || search.has('new')
    ? html`<${NamespaceForm} name=${name} onSaved=${onNamespacesChange} />`
    : html`<${List} can=${can} onChange=${onNamespacesChange} />`;
}

/** @param {{can: import('./app.js').Permissions, onChange: () => void}} props */
function List({ can, onChange }) {
  const [limit, setLimit] = useState(PAGE_SIZE);
  const source = useData(() => load(limit), [], 10);
  const showMore = () => {
    setLimit(limit + PAGE_SIZE);
    source.reload();
  };
  const remove = ({ name, jobs }) => confirm({
    title: `Delete the namespace ${name}?`,
    text: `This deletes ${plural(jobs, 'job')} and all queues, calendars, secrets and keys in it.`,
    input: jobs > 0 && { label: 'Type its name to confirm', pattern: name, title: name, required: true },
    action: 'Delete',
    run: async () => {
      await request('DELETE', `/namespaces/${name}${query({ force: jobs > 0 })}`);
      toast(`${name} was deleted.`);
      if (name === currentNamespace()) {
        location.assign(link(DEFAULT, '#/namespaces'));
      } else {
        onChange();
        source.reload();
      }
    },
  });
  const row = namespace => {
    const { name, jobs, deleting } = namespace;
    const limits = describeLimits(namespace);
    return html`
      <tr key=${name}>
        <td>
          <a class="main" href=${link(name, '#/jobs')}>${name}</a>
          ${deleting && html`<span class="state warn">Deleting</span>`}
        </td>
        <td class="number">${count(jobs)}</td>
        <td class="tight">
          ${limits.length > 0 ? limits.map(text => html`<div>${text}</div>`) : html`<span class="muted">None</span>`}
        </td>
        <td class="tight">${can.manage && !deleting && html`
          <a class="plain" href="#/namespaces/${name}">Edit limits</a>
          ${name !== DEFAULT && html`<${ActionButton} class="plain" run=${() => remove(namespace)}>Delete<//>`}`}</td>
      </tr>`;
  };
  const content = ({ namespaces, more }) => html`
    <${Panel} title="${more ? 'First ' : ''}${plural(namespaces.length, 'namespace')}" flush>
      <div class="scroll"><table>
        <thead><tr><th>Namespace</th><th class="number">Jobs</th><th class="tight">Limits</th><td></td></tr></thead>
        <tbody>${namespaces.map(row)}</tbody>
      </table></div>
      ${more && html`<div class="body row"><button onClick=${showMore}>Show more</button></div>`}
    <//>`;
  const actions = can.manage && html`<a class="button first" href="#/namespaces?new=1">New namespace</a>`;
  return html`<${Page} title="Namespaces" actions=${actions}><${Loaded} source=${source} render=${content} /><//>`;
}
