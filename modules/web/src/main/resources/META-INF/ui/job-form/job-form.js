// Creates or edits a job, with inputs or as JSON.
import { html, useState } from '../standalone.module.js';
import { Tabs } from '../components/controls.js';
import { toast } from '../components/dialogs.js';
import { ErrorNotice } from '../components/page.js';
import { errorsOf } from '../forms/field-list.js';
import { createJob, EditConflict, previewJob, updateJob } from '../jobs/job-api.js';
import { ExportPanel } from '../jobs/job-export.js';
import { changedNames, rebase } from '../lib/json-merge.js';
import { indent, objectText } from '../lib/json-text.js';
import { jobLink } from '../lib/links.js';
import { draftFromJson, draftOf, jobOf } from './job-draft.js';
import { JobFields } from './job-fields.js';
import { SCHEDULES } from './job-layout.js';
import { PreviewPanel, usePreview } from './job-preview.js';
import { Conflict, SideEffects } from './job-warnings.js';
import { TestCall } from './test-call.js';

/**
 * @import { StoredJob } from '../jobs/job-api.js'
 * @import { Draft } from './job-draft.js'
 */

/** @type {(stored: StoredJob|undefined, job: Fields, formId: string) => Promise<{id: string, message: string}>} */
async function save(stored, job, formId) {
  if (!stored) {
    const { id, duplicate } = await createJob(objectText(job), formId);
    return { id, message: duplicate ? 'No job was created: this job holds the unique key.' : 'The job was created.' };
  }
  if (changedNames(stored.settings, job).length === 0) {
    return { id: stored.job.id, message: 'There were no changes to save.' };
  }
  await updateJob(stored, job);
  return { id: stored.job.id, message: 'The job was saved.' };
}

/**
 * Later values of `initial` and `stored` are ignored, so a reload of the page's data keeps the user's input.
 * @param {{schema: import('../jobs/job-schema.js').JobSchema, initial: Draft, stored?: StoredJob, user: User}} props
 */
export function JobForm({ schema, initial, stored, user }) {
  const [original, setOriginal] = useState(stored);
  const [draft, setDraft] = useState(initial);
  const [failure, setFailure] = useState(/** @type {unknown} */ (null));
  const [saving, setSaving] = useState(false);
  const [formId] = useState(() => crypto.getRandomValues(new Uint32Array(3)).join('-'));
  const preview = usePreview(schema, draft, original?.job.id);
  const id = original?.job.id;
  const isJson = draft.text !== undefined;

  /** @param {Draft} next */
  const edit = next => {
    setDraft(next);
    setFailure(failure instanceof EditConflict ? failure : null);
  };
  /** @param {Fields} job */
  const asJson = job => ({ ...draftOf(job), text: indent(objectText(job)) });
  const switchView = async () => {
    const job = jobOf(schema, draft);
    const canonical = async () => (await previewJob(objectText(job), id)).job;
    const next = isJson ? await draftFromJson(schema, job, canonical) : asJson(job);
    // An empty input leaves no trace in the JSON, so the selected tabs are remembered.
    edit({
      ...next,
      schedule: SCHEDULES.some(([name]) => job.has(name)) ? next.schedule : draft.schedule,
      target: next.target === 'none' && !draft.base.has(draft.target) ? draft.target : next.target,
    });
  };
  /** @param {Event} event */
  const submit = async event => {
    event.preventDefault();
    setSaving(true);
    setFailure(null);
    try {
      const saved = await save(original, jobOf(schema, draft), formId);
      toast(saved.message);
      location.hash = jobLink(saved.id);
    } catch (error) {
      if (error instanceof EditConflict && original) {
        const merged = rebase(original.settings, jobOf(schema, draft), error.latest.settings, ['payload']);
        setOriginal(error.latest);
        setDraft(isJson ? asJson(merged) : draftOf(merged));
      }
      setFailure(error);
      setSaving(false);
    }
  };

  return html`
    <div class="columns main-first">
      <form class="editor panel" onSubmit=${submit}>
        <header>
          <${Tabs} label="View" value=${isJson ? 'json' : 'form'} options=${[['form', 'Form'], ['json', 'JSON']]}
            onChange=${() => switchView().catch(setFailure)} />
        </header>
        <div class="body fields">
          ${isJson ? html`
            <textarea class="wide mono" rows="24" aria-label="Job as JSON" spellcheck=${false} value=${draft.text}
              onInput=${event => edit({ ...draft, text: event.target.value })} />` : html`
            <${JobFields} schema=${schema} draft=${draft} errors=${errorsOf(failure ?? preview.error)} isNew=${!id}
              user=${user} onChange=${edit} />`}
        </div>
        <footer>
          ${original && html`<${SideEffects} original=${original} draft=${draft} job=${preview.job} />`}
          ${failure instanceof EditConflict
            ? html`<${Conflict} conflict=${failure} />`
            : html`<${ErrorNotice} error=${failure} />`}
          <div class="row">
            <button class="first" disabled=${saving}>${id ? 'Save' : 'Create'}</button>
            <a class="button" href=${id ? jobLink(id) : '#/jobs'}>Cancel</a>
          </div>
        </footer>
      </form>
      <div class="stack">
        <${PreviewPanel} preview=${preview} />
        ${preview.job?.has('webhook_url') && html`<${TestCall} job=${preview.job} />`}
        ${preview.job && html`<${ExportPanel} job=${preview.job} id=${id} user=${user} />`}
      </div>
    </div>`;
}
