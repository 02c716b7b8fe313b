// `scripts/bench pages`: the load time of each page of the dashboard, in a browser, on a node with many jobs.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Browser } from './pages-browser.mjs';
import { Dataset } from './pages-data.mjs';

const PAGES = [
  'now',
  'executions',
  'executions?status=queued',
  'executions?status=failed,timeout',
  'errors',
  'errors?of=attempts&since=1h',
  'jobs',
  'jobs/schedule-0',
  'jobs/new',
  'schedules',
  'timeline',
  'queues',
  'queues/mail',
  'queues/imports',
  'workers',
  'handlers',
  'handlers?handler=mail-send',
  'calendars',
  'secrets',
  'namespaces',
  'cluster',
];

const { values: options } = parseArgs({
  options: {
    image: { type: 'string' },
    data: { type: 'string' },
    figures: { type: 'string' },
    jobs: { type: 'string', default: '1000000' },
    schedules: { type: 'string', default: '10000' },
    rounds: { type: 'string', default: '3' },
  },
});

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await once(server.close(), 'close');
  return port;
}

/** @type {(millis: number[]) => string} the median, as a column */
const column = (millis) =>
  millis
    .toSorted((a, b) => a - b)
    [millis.length >> 1].toFixed(0)
    .padStart(10);

/** @type {(browser: Browser, url: string, dataset: Dataset) => Promise<void>} */
async function measure(browser, url, dataset) {
  await browser.openTab();
  const {
    executions: [failed],
  } = await dataset.request('/executions?limit=1');
  console.log(
    '       in a new tab       through a link\n     shown  complete     shown  complete     first  page (ms)',
  );
  for (const page of options.figures?.split(' ') ?? [...PAGES, `executions/${failed.job_id}/${failed.scheduled_at}`]) {
    await dataset.connectWorkers();
    const first = await browser.load(`${url}/ui/#/${page}`);
    const loads = [];
    const links = [];
    while (loads.length < Number(options.rounds)) {
      loads.push(await browser.load(`${url}/ui/#/${page}`));
      await browser.follow(page === 'secrets' ? '#/calendars' : '#/secrets');
      links.push(await browser.follow(`#/${page}`));
    }
    const columns = [loads, links].flatMap((all) => [all.map((each) => each.shown), all.map((each) => each.complete)]);
    columns.push([first.complete]);
    console.log(`${columns.map(column).join('')}  ${page}`);
  }
}

const folder = mkdtempSync(`${tmpdir()}/bench-pages-`);
const port = await freePort();
const url = `http://127.0.0.1:${port}`;
const settings = {
  DATA_DIR: options.data ?? `${folder}/data`,
  HTTP_HOST: '127.0.0.1',
  HTTP_PORT: String(port),
  RAFT_HOST: '127.0.0.1',
  RAFT_ADVERTISE_HOST: '127.0.0.1',
  RAFT_PORT: '0',
  LOG_LEVEL: 'error',
};
const node = spawn(`${options.image}/bin/scheduled-db`, [], {
  env: { ...process.env, ...settings },
  stdio: ['ignore', 'ignore', 'inherit'],
});
process.once('exit', () => node.kill());
try {
  const dataset = new Dataset(url);
  const countJobs = async () => (await dataset.request('/jobs?limit=1')).total;
  while (
    (await countJobs().catch((error) => (node.exitCode === null ? undefined : Promise.reject(error)))) === undefined
  ) {
    await setTimeout(200);
  }
  await ((await countJobs()) === 0
    ? dataset.fill(Number(options.jobs), Number(options.schedules))
    : dataset.addRecentWork(Number(options.jobs)));
  console.log(`${(await countJobs()).toLocaleString('en-US')} jobs`);
  if (Number(options.rounds) > 0) {
    const browser = new Browser(`${folder}/browser`);
    await measure(browser, url, dataset).finally(() => browser.close());
  }
} finally {
  if (node.kill()) {
    await once(node, 'exit');
  }
  rmSync(folder, { recursive: true, maxRetries: 5 });
}
