// Searches a built site as its search box does: with its index, its options and its version of MiniSearch.
import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { runInThisContext } from 'node:vm';
import { ROOT, read } from './support.mjs';

/** What people want to do, in their own words, and the guide that tells them how. */
export const TASKS = {
  'run a job every night': 'guides/schedules',
  'cron time zone': 'guides/schedules',
  'delay a job': 'guides/schedules',
  'rerun failed job': 'guides/retries',
  'exponential backoff': 'guides/retries',
  'keep retrying during an outage': 'guides/retries',
  'limit each customer': 'guides/queues',
  'per customer rate limit': 'guides/queues',
  'run urgent jobs first': 'guides/queues',
  'wait for an approval': 'guides/resumable-jobs',
  'workflow with several steps': 'guides/resumable-jobs',
  'get an alert when a nightly job fails': 'guides/notifications',
  'cron job failed alert': 'guides/notifications',
  'send failures to Slack': 'guides/notifications',
  'import my crontab': 'guides/importing',
  'enqueue in a transaction': 'sdks/relay',
  'background jobs in Django': 'sdks/python-django',
  'Node.js worker': 'sdks/typescript',
  'switch from Celery': 'getting-started/migrating',
  'go to production': 'operations/checklist',
};

/** Returns a function that returns the links to the results for a phrase, the best first. */
export async function openSearch(site) {
  const chunks = `${site}/assets/chunks`;
  const chunk = (prefix) => read(`${chunks}/${readdirSync(chunks).find((name) => name.startsWith(prefix))}`);
  const window = {};
  runInThisContext(`(window) => { ${chunk('metadata.')} }`)(window);
  const { options, searchOptions } = window.__VP_SITE_DATA__.themeConfig.search.options.miniSearch;
  const stored = await import(`data:text/javascript,${encodeURIComponent(chunk('@localSearchIndexroot.'))}`);
  const MiniSearch = createRequire(`${ROOT}/site/`)('minisearch');
  const index = MiniSearch.loadJSON(stored.default, { ...options, searchOptions });
  return (phrase) => index.search(phrase).map(({ id }) => id);
}
