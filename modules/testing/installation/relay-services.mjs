// Runs the Django and Node.js services of examples/three-services with this checkout's SDKs, and sends them requests.
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { freePort, POSTGRES, startProcess, until } from './servers.mjs';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const DJANGO = [`${process.env.PYTHON_TOOLS}/bin/python`, '-m', 'django'];
const CLIENTS = 2;
const REQUEST_PAUSE_MS = 80;
const ROLLBACK_EVERY = 5;

const DEFINITIONS = [
  {
    name: 'orders',
    command: (port) => [...DJANGO, 'runserver', String(port), '--noreload'],
    table: 'orders_order',
    path: 'orders',
    forms: { commit: { cents: 4200 }, rollback: { cents: 500_000 } },
    queue: 'billing',
    handler: 'charge',
  },
  {
    name: 'shipping',
    command: (port) => [process.execPath, 'shipping/server.mjs', String(port)],
    table: 'parcels',
    path: 'parcels',
    forms: { commit: { kilograms: 4 }, rollback: { kilograms: 45 } },
    queue: 'orders',
    handler: 'mark-shipped',
  },
];

/** Starts each service with its database and relay, and waits until it responds. */
export async function startServices(test, program, home, postgres, urls) {
  cpSync(`${ROOT}/examples/three-services`, home, {
    recursive: true,
    filter: (path) => !path.endsWith('node_modules'),
  });
  mkdirSync(`${home}/node_modules`);
  symlinkSync(`${ROOT}/node_modules/pg`, `${home}/node_modules/pg`);
  symlinkSync(`${ROOT}/modules/sdks/typescript`, `${home}/node_modules/scheduled-db`);
  const env = {
    ...postgres.variables,
    PATH: `${POSTGRES}:${process.env.PATH}`,
    PYTHONPATH: `${ROOT}/modules/sdks/python/src`,
    DJANGO_SETTINGS_MODULE: 'orders.settings',
    SCHEDULED_DB_URL: urls.join(),
  };
  const run = async (file, ...args) => (await promisify(execFile)(file, args, { cwd: home, env })).stdout;
  for (const { name } of DEFINITIONS) await run('createdb', name);
  await run(...DJANGO, 'migrate', '--run-syncdb');
  await run('psql', '-X', 'shipping', '-c', await run(program, 'relay', 'schema'));

  const services = [];
  for (const definition of DEFINITIONS) {
    const { name, command } = definition;
    const port = await freePort();
    const url = `http://127.0.0.1:${port}`;
    const database = `postgresql://${env.PGUSER}@${env.PGHOST}:${env.PGPORT}/${name}`;
    const relay = [program, 'relay', ...urls.slice(1).flatMap((other) => ['--failover', other])];
    services.push({
      ...definition,
      url,
      application: startProcess(test, `${home}/${name}.log`, command(port), { cwd: home, env }),
      relay: startProcess(test, `${home}/${name}-relay.log`, relay, {
        env: { PATH: env.PATH, SCHEDULED_DB_URL: urls[0], SCHEDULED_DB_OUTBOX_URL: database },
      }),
      numbers: async (query) => (await run('psql', '-XAt', name, '-c', query)).split('\n').filter(Boolean).map(Number),
      /** `{ order, status, millis }` for each finished request. The status is 0 if there was no response. */
      responses: [],
      /** The IDs of the executions that have run, by order. */
      runs: new Map(),
    });
    await until(`${name} responds`, () => fetch(url));
  }
  return services;
}

/** Sends requests for new orders until `signal` is aborted. Some of them make the service roll back. */
export function sendRequests({ url, path, forms, responses }, signal) {
  let lastOrder = 0;
  async function client() {
    while (!signal.aborted) {
      const order = ++lastOrder;
      const body = new URLSearchParams(order % ROLLBACK_EVERY === 0 ? forms.rollback : forms.commit);
      const start = performance.now();
      const response = await fetch(`${url}/${path}/${order}`, { method: 'POST', body }).catch(() => undefined);
      await response?.arrayBuffer().catch(() => undefined);
      responses.push({ order, status: response?.status ?? 0, millis: performance.now() - start });
      await setTimeout(REQUEST_PAUSE_MS);
    }
  }
  return Promise.all(Array.from({ length: CLIENTS }, client));
}
