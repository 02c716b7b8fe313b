// Sends the paged requests of a bulk action or its dry run, and reports their totals.
import { html } from '../standalone.module.js';
import { exchange, post } from '../lib/api.js';
import { count, inLocalTime, plural } from '../lib/format.js';
import { query } from '../lib/links.js';
import { toast } from './dialogs.js';
import { describeTimes, IN_FLIGHT } from './job-controls.js';

/** A dry run stops counting here. */
const MAX_COUNTED = 10_000;
const MAX_LISTED_REFUSALS = 3;
const MAX_WARNINGS = 10;
const OMITTED = 'further warnings were omitted: ';

/** @type {(all: string[]) => string[]} the first few, and a count of the rest and of those that the server omitted */
function firstWarnings(all) {
  const texts = [...new Set(all.filter(text => !text.startsWith(OMITTED)))];
  const omitted = all.filter(text => text.startsWith(OMITTED))
    .reduce((sum, text) => sum + Number(text.slice(OMITTED.length)), texts.slice(MAX_WARNINGS).length);
  return [...texts.slice(0, MAX_WARNINGS), ...omitted > 0 ? [OMITTED + omitted] : []];
}

/**
 * @typedef {{path: string, filter?: Record<string, any>, ids?: string[]}} Target the items of one paged request
 *
 * @typedef {object} Totals
 * @property {number} done
 * @property {number} skipped
 * @property {number} recurring the part of `done` that concerns recurring jobs
 * @property {number} sleeping the part of `done` that concerns sleeping jobs
 * @property {number} completedSince the part of `skipped` whose one-time jobs need no redelivery
 * @property {number} paused the part of `done` that waits until its job is resumed
 * @property {number} catchUp the scheduled times that a resume runs
 * @property {number} dropped the scheduled times that a pause or resume drops
 * @property {number} inFlight the part of `done` whose cancellation came too late for an attempt
 * @property {{job_id: string, detail: string}[]} refusals some of the skipped jobs
 * @property {Api.Affected[]} affected one for each page of a dry run
 * @property {string[]} warnings those of a dry run, which its confirmation shows
 * @property {boolean} [more] a dry run stopped before the end
 * @property {Error} [error] a request failed, so the rest weren't sent
 */

/** @type {(targets: Target[], body: Record<string, unknown>|undefined, dryRun: boolean) => Promise<Totals>} */
export async function send(targets, body, dryRun) {
  /** @type {Totals} */
  const totals = {
    done: 0, skipped: 0, recurring: 0, sleeping: 0, completedSince: 0, paused: 0, catchUp: 0, dropped: 0,
    inFlight: 0, refusals: [], affected: [], warnings: [],
  };
  /** @type {string[]} those of at most MAX_COUNTED items */
  const allWarnings = [];
  /** @type {typeof post} */
  const collectWarnings = async (url, content) => {
    const { json, warnings } = await exchange('POST', url, content);
    allWarnings.push(...warnings);
    totals.warnings = firstWarnings(allWarnings);
    return JSON.parse(json);
  };
  const transport = dryRun ? collectWarnings : post;
  for (const { path, filter, ids } of targets) {
    /** @type {string|undefined} */
    let cursor;
    do {
      if (dryRun && totals.done >= MAX_COUNTED) {
        return { ...totals, more: true };
      }
      /** @type {any} */
      let page;
      try {
        const url = `${path}${query({ ...filter, dry_run: dryRun, cursor })}`;
        page = await transport(url, body && { ...body, ids });
      } catch (error) {
        if (dryRun || totals.done === 0 || !(error instanceof Error)) {
          throw error;
        }
        return { ...totals, error };
      }
      totals.done += page.done ?? page.taken ?? page.cancelled;
      totals.recurring += page.recurring ?? 0;
      totals.sleeping += page.sleeping ?? 0;
      totals.completedSince += page.completed_since ?? 0;
      totals.paused += page.paused ?? 0;
      totals.catchUp += page.catch_up_times ?? 0;
      totals.dropped += page.dropped_times ?? 0;
      totals.inFlight += page.in_flight ?? 0;
      totals.skipped += page.refused ?? page.left;
      totals.refusals = [...totals.refusals, ...page.refusals || []].slice(0, MAX_LISTED_REFUSALS);
      totals.affected = totals.affected.concat(page.affected ?? []);
      cursor = page.next_cursor;
    } while (cursor);
  }
  return totals;
}

/** @type {(totals: Totals, noun: string) => string} */
export const amount = ({ done, more }, noun) => `${more ? 'at least ' : ''}${plural(done, noun)}`;

/** @type {(preview: Totals) => View} */
export const warningsOf = ({ warnings }) =>
  warnings.map(text => html`<p class="notice warn">Warning: ${inLocalTime(text)}.</p>`);

/** @type {(totals: Totals, summary: string) => void} */
export function report({ skipped, catchUp, dropped, inFlight, refusals: [first], warnings, error }, summary) {
  const reason = first ? ` (${first.job_id}: ${first.detail})` : '';
  toast([
    summary,
    describeTimes(catchUp, dropped),
    inFlight > 0 && `${count(inFlight)} ${inFlight === 1 ? 'has' : 'have'} ${IN_FLIGHT}.`,
    skipped > 0 && `${count(skipped)} skipped${reason}.`,
    ...warnings.map(text => `Warning: ${inLocalTime(text)}.`),
    error && `The action stopped before it was complete. ${error.message}`,
  ].filter(Boolean).join(' '));
}
