// Creates, clones or edits a job, with a live preview of its next executions.
import { html, useEffect, useState } from './standalone.module.js';
import { ConnectionError, jobLink } from './api.js';
import { useConnection } from './connection.js';
import { toast } from './dialogs.js';
import { dateTime, relative } from './format.js';
import { createJob, EditConflict, jobText, loadJob, previewJob, updateJob } from './job-api.js';
import { changedFields, defaultTime, draftOf, FORM_FIELDS, obsoleteFields, rebase } from './job-draft.js';
import { JobFields } from './job-fields.js';
import { ErrorNotice, Loaded, Page, Panel } from './parts.js';
import { BROWSER_ZONE, displayZone } from './time.js';
import { useData } from './use-data.js';

const PREVIEW_DELAY_MS = 300;
const MAX_CONFLICT_VALUE_CHARS = 200;

/** @typedef {import('./job-api.js').StoredJob} StoredJob */

/** @param {{cloneOf: string|null}} props */
export function NewJob({ cloneOf }) {
  const source = useData(async () => cloneOf ? templateFrom(await loadJob(cloneOf)) : new Map(), [cloneOf]);
  return html`
    <${Page} title=${cloneOf ? `Clone ${cloneOf}` : 'New job'}>
      ${source.data
        ? html`<${JobForm} key=${cloneOf} initial=${{ settings: source.data }} />`
        : html`<${Loaded} source=${source} />`}
    <//>`;
}

/** @param {{id: string}} props */
export function EditJob({ id }) {
  const source = useData(() => loadJob(id), [id]);
  return html`
    <${Page} title="Edit ${source.data?.job.name || id}">
      ${source.data ? html`<${JobForm} initial=${source.data} />` : html`<${Loaded} source=${source} />`}
    <//>`;
}

/** @type {(original: StoredJob) => import('./job-draft.js').Fields} the settings that a clone starts with */
function templateFrom({ job, settings }) {
  const template = new Map(settings);
  template.delete('id');
  // A clone with a time in the past would run immediately, so it gets the form's default time.
  if (Date.parse(job.timestamp) < Date.now()) {
    template.set('timestamp', JSON.stringify(defaultTime()));
  }
  return template;
}

/** @type {(error: Error|null) => Map<string, string>} messages by top-level field name */
function fieldErrors(error) {
  return new Map((error?.errors || []).map(({ pointer = '', detail }) => {
    const [, name, ...inside] = pointer.split('/');
    return [name, inside.length > 0 ? `${inside.join('/')}: ${detail}` : detail];
  }));
}

/**
 * Validates the draft with a dry run shortly after each change.
 * @type {(original: StoredJob, draft: import('./job-draft.js').Draft) => {next?: string[], error?: Error}}
 */
function usePreview({ job, settings }, draft) {
  const [preview, setPreview] = useState({});
  const { reconnects } = useConnection();
  useEffect(() => {
    let active = true;
    const load = async () => {
      if (draft.kind !== 'timestamp' && !draft.expression.trim()) {
        return {};
      }
      return { next: await previewJob(jobText(settings, changedFields(settings, draft)), job?.id) };
    };
    const timer = setTimeout(async () => {
      // The connection banner already reports an unreachable server.
      const result = await load().catch(error => error instanceof ConnectionError ? {} : { error });
      if (active) {
        setPreview(result);
      }
    }, PREVIEW_DELAY_MS);
    return () => {
      active = false;
      clearTimeout(timer);
    };
  }, [draft, reconnects]);
  return preview;
}

/** @param {{initial: StoredJob}} props `initial.job` is absent for a new job; later values are ignored */
function JobForm({ initial }) {
  const [original, setOriginal] = useState(initial);
  const [draft, setDraft] = useState(() => draftOf(initial.settings));
  const [saveError, setSaveError] = useState(null);
  const [conflict, setConflict] = useState(null);
  const [saving, setSaving] = useState(false);
  const [formId] = useState(() => crypto.getRandomValues(new Uint32Array(3)).join('-'));
  const preview = usePreview(original, draft);
  const { job, settings } = original;

  const save = async () => {
    const changes = changedFields(settings, draft);
    if (!job) {
      return { id: (await createJob(jobText(settings, changes), formId)).id, message: 'The job was created.' };
    }
    if (changes.size === 0) {
      return { id: job.id, message: 'There were no changes to save.' };
    }
    await updateJob(original, changes);
    return { id: job.id, message: 'The job was saved.' };
  };
  const submit = async event => {
    event.preventDefault();
    setSaving(true);
    setSaveError(null);
    setConflict(null);
    try {
      const { id, message } = await save();
      toast(message);
      location.hash = jobLink(id);
    } catch (error) {
      if (error instanceof EditConflict) {
        setConflict(error);
        setOriginal(error.latest);
        setDraft(current => rebase(current, settings, error.latest.settings));
      } else {
        setSaveError(error);
      }
      setSaving(false);
    }
  };
  const edit = changes => {
    setDraft(current => ({ ...current, ...changes }));
    setSaveError(null);
  };

  const error = saveError || preview.error;
  const errors = fieldErrors(error);
  const hasInput = name => FORM_FIELDS.includes(name) && !obsoleteFields(settings, draft).includes(name);
  const shownAtInputs = errors.size > 0 && [...errors.keys()].every(hasInput);
  const zone = draft.kind === 'timestamp' ? BROWSER_ZONE : displayZone(draft.time_zone.trim() || 'UTC');
  return html`
    <form class="columns" onSubmit=${submit}>
      <div class="panel"><div class="body fields">
        <${JobFields} draft=${draft} errors=${errors} isNew=${!job} onChange=${edit} />
        <${SideEffects} original=${original} draft=${draft} />
        ${conflict && html`<${Conflict} conflict=${conflict} />`}
        ${error && !shownAtInputs && html`<div class="wide"><${ErrorNotice} error=${error} /></div>`}
        <div class="row wide">
          <button class="first" disabled=${saving}>${job ? 'Save' : 'Create'}</button>
          <a class="button" href=${job ? jobLink(job.id) : '#/jobs'}>Cancel</a>
        </div>
      </div></div>
      <${Panel} title="Next executions" actions=${html`<small>${zone}</small>`}>
        ${preview.next?.length > 0 ? html`
          <ul class="plain" aria-live="polite">${preview.next.map(due => html`
            <li>${dateTime(due, zone, true)} <span class="muted">${relative(due)}</span></li>`)}</ul>` : html`
          <span class="muted">${preview.next ? 'None.' : 'Enter a valid job to see a preview.'}</span>`}
      <//>
    </form>`;
}

/**
 * Explains the effects of saving that the inputs don't show.
 * @param {{original: StoredJob, draft: import('./job-draft.js').Draft}} props
 */
function SideEffects({ original: { job, settings }, draft }) {
  const obsolete = obsoleteFields(settings, draft);
  const hidden = [...settings.keys()].filter(name => !FORM_FIELDS.includes(name));
  const removed = hidden.filter(name => obsolete.includes(name));
  const kept = hidden.filter(name => !obsolete.includes(name));
  const unedited = draftOf(settings);
  const isWaiting = job?.status === 'paused' ? !job.retrying : Date.parse(job?.next_due) > Date.now();
  const hasRun = Boolean(job?.timestamp) && !isWaiting;
  const rescheduled = draft.kind !== unedited.kind || JSON.stringify(draft.time) !== JSON.stringify(unedited.time);
  return html`
    ${kept.length > 0 && html`
      <small class="wide">${job ? 'Other settings stay unchanged' : 'Also copied'}: ${kept.join(', ')}.</small>`}
    ${removed.length > 0 && html`
      <div class="notice warn wide">These settings no longer apply and will be removed: ${removed.join(', ')}.</div>`}
    ${hasRun && rescheduled && html`
      <div class="notice warn wide">
        This job has already started or finished. Changing its schedule adds an execution with a new webhook-id.
      </div>`}`;
}

/** @param {{conflict: EditConflict}} props */
function Conflict({ conflict: { message, latest, fields } }) {
  const value = name => {
    const json = latest.settings.get(name) ?? JSON.stringify(latest.job[name]) ?? 'removed';
    return json.length > MAX_CONFLICT_VALUE_CHARS ? `${json.slice(0, MAX_CONFLICT_VALUE_CHARS)}…` : json;
  };
  return html`
    <div class="notice warn wide" role="alert">
      <b>${message}</b> The new values are:
      <ul>${fields.map(name => html`<li><code>${name}: ${value(name)}</code></li>`)}</ul>
      The fields that you edited still contain your input, and the others were updated. Review them and save again.
    </div>`;
}
