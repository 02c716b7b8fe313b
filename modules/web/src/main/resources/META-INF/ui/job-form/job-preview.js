// Validates a draft while the user types, and shows when the job would run.
import { html, useEffect, useMemo, useState } from '../standalone.module.js';
import { muted } from '../components/data.js';
import { asSentence, Panel } from '../components/page.js';
import { previewJob } from '../jobs/job-api.js';
import { ConnectionError } from '../lib/api.js';
import { useConnection } from '../lib/connection.js';
import { dateTime, inLocalTime, relative } from '../lib/format.js';
import { objectText } from '../lib/json-text.js';
import { displayZone } from '../lib/time.js';
import { jobOf } from './job-draft.js';

const PREVIEW_DELAY_MS = 300;

/**
 * @typedef {object} Preview
 * @property {Fields} [job] the current draft, unless one of its inputs is malformed
 * @property {string[]} [next]
 * @property {string} [reason] why the time before the first of `next` is left out
 * @property {string} [zone] the time zone of the job that `next` belongs to
 * @property {string} [retries] the retry policy in words
 * @property {string[]} [warnings]
 * @property {unknown} [error]
 */

/** @type {(job: Fields, id?: string) => Promise<Preview>} */
async function dryRun(job, id) {
  const { next, reason, retries, warnings, job: canonical } = await previewJob(objectText(job), id);
  return { next, reason, retries, warnings, zone: JSON.parse(canonical.get('time_zone') ?? '""') };
}

/**
 * @param {import('../jobs/job-schema.js').JobSchema} schema
 * @param {import('./job-draft.js').Draft} draft
 * @param {string} [id] the job that is being edited
 * @returns {Preview}
 */
export function usePreview(schema, draft, id) {
  const [result, setResult] = useState(/** @type {Preview} */ ({}));
  const { reconnects } = useConnection();
  /** @type {Preview} */
  const { job, error } = useMemo(() => {
    try {
      return { job: jobOf(schema, draft) };
    } catch (malformed) {
      return { error: malformed };
    }
  }, [draft]);
  useEffect(() => {
    let active = true;
    const timer = setTimeout(async () => {
      // An empty schedule isn't an error yet, and the connection banner already reports an unreachable server.
      const latest = !job || (draft.text === undefined && !job.has(draft.schedule))
        ? { error }
        : await dryRun(job, id).catch(failure => failure instanceof ConnectionError ? {} : { error: failure });
      if (active) {
        setResult(latest);
      }
    }, PREVIEW_DELAY_MS);
    return () => {
      active = false;
      clearTimeout(timer);
    };
  }, [draft, reconnects]);
  return { ...result, job };
}

/** @param {{preview: Preview}} props */
export function PreviewPanel({ preview: { next, reason, zone: jobZone, retries, warnings = [], error } }) {
  const zone = displayZone(jobZone);
  const none = next ? 'No executions are scheduled.' : 'Enter a valid job to see a preview.';
  return html`
    <${Panel} title="Next executions" actions=${html`<small>${zone}</small>`}>
      <div class="stack compact" aria-live="polite">
        ${next?.length ? html`
          <ul class="plain">${next.map(due => html`
            <li>${dateTime(due, zone, true)} ${muted(relative(due))}</li>`)}</ul>`
          : muted(none)}
        ${reason && html`<div class="notice">${asSentence(inLocalTime(reason))}</div>`}
        ${retries && html`<div>${muted('Retries:')} ${retries}</div>`}
        ${error instanceof Error && html`<div class="wrong">${error.message}</div>`}
        ${warnings.map(warning => html`<div class="notice warn">Warning: ${warning}</div>`)}
      </div>
    <//>`;
}
