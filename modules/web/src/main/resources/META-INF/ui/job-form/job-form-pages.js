// The pages that create, clone and edit a job.
import { html } from '../standalone.module.js';
import { loaded, Page } from '../components/page.js';
import { loadJob } from '../jobs/job-api.js';
import { loadJobSchema } from '../jobs/job-schema.js';
import { members, objectText, setMember } from '../lib/json-text.js';
import { useData } from '../lib/use-data.js';
import { exampleJob } from '../overview/first-steps.js';
import { defaultTime, draftOf } from './job-draft.js';
import { JobForm } from './job-form.js';

/** @type {(search: URLSearchParams) => Promise<import('./job-draft.js').Draft>} */
async function initialDraft(search) {
  const cloneOf = search.get('like');
  if (cloneOf) {
    const { job, settings } = await loadJob(cloneOf);
    settings.delete('id');
    // With this label, `apply --prune` would delete the clone, because it is in none of the set's files.
    const labels = members(settings.get('labels') ?? '{}');
    if (labels.delete('apply-set')) {
      setMember(settings, 'labels', labels.size > 0 ? objectText(labels) : undefined);
    }
    // A clone with a time in the past would run immediately, so it gets the form's default time.
    if (job.timestamp && Date.parse(job.timestamp) < Date.now()) {
      settings.set('timestamp', JSON.stringify(defaultTime()));
    }
    return draftOf(settings);
  }
  const job = search.has('example') ? exampleJob(search.get('example')) : { timestamp: defaultTime() };
  return { ...draftOf(members(JSON.stringify(job))), target: 'handler' in job ? 'handler' : 'webhook_url' };
}

/** @param {PageProps} props */
export function NewJobPage({ route: { search }, user }) {
  const source = useData(() => Promise.all([loadJobSchema(), initialDraft(search)]), [String(search)]);
  const [schema, draft] = source.data ?? [];
  return html`
    <${Page} title=${search.get('like') ? `Clone ${search.get('like')}` : 'New job'} parent=${['Jobs', '#/jobs']}>
      ${schema
        ? html`<${JobForm} key=${String(search)} schema=${schema} initial=${draft} user=${user} />`
        : loaded(source, () => null)}
    <//>`;
}

/** @param {PageProps} props */
export function EditJobPage({ route: { rest: [id] }, user }) {
  const source = useData(() => loadJob(id), [id]);
  const stored = source.data;
  return html`
    <${Page} title="Edit ${stored?.job.name || id}" parent=${['Jobs', '#/jobs']}>
      ${stored
        ? html`<${JobForm} schema=${stored.schema} initial=${draftOf(stored.settings)} stored=${stored} user=${user} />`
        : loaded(source, () => null)}
    <//>`;
}
