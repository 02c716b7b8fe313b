// Counts schedules by their health.
import { html } from '../standalone.module.js';
import { get } from '../lib/api.js';
import { count } from '../lib/format.js';
import { query } from '../lib/links.js';
import { useData } from '../lib/use-data.js';

export const REFRESH_SECONDS = 10;
/** The server stops counting here. */
const MAX_COUNTED = 10_000;
const MAX_NAMED = 3;

/** @type {(filter: Filter) => Source<Api.JobPage>} the number of matching jobs, and the first few */
export const useMatches = filter =>
  useData(() => get(`/jobs${query({ ...filter, count: true, limit: MAX_NAMED })}`), [filter], REFRESH_SECONDS);

/** @type {(page: Api.JobPage, adjective?: string) => string} */
export function scheduleCount({ matches = 0, matches_complete: isComplete = matches < MAX_COUNTED }, adjective = '') {
  return `${count(matches)}${isComplete ? '' : '+'} ${adjective}schedule${matches === 1 && isComplete ? '' : 's'}`;
}

export function UnhealthySchedules() {
  const { data, error } = useMatches({ health: 'unhealthy' });
  if (!data) {
    return error && html`<div class="notice warn">The health of the schedules is unknown: ${error.message}</div>`;
  }
  const { jobs, matches = 0 } = data;
  return jobs.length > 0 && html`
    <div class="notice bad">
      <a href="#/schedules">${scheduleCount(data, 'unhealthy ')}</a>:${' '}
      <bdi>${jobs.map(job => job.name || job.id).join(', ')}</bdi>${matches > jobs.length && ' and more'}.
    </div>`;
}
