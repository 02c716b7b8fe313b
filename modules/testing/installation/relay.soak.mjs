// Kills each process between a transaction and its job, under load. See scripts/soak relay.
import assert from 'node:assert/strict';
import { mkdirSync, rmSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { ScheduledDb } from '../../sdks/typescript/target/package/index.mjs';
import { sendRequests, startServices } from './relay-services.mjs';
import { startCluster, startPostgres, until } from './servers.mjs';

/** Keeps the logs of the last run. */
const HOME = fileURLToPath(new URL('target/relay-soak', import.meta.url));
const KILLS = 3;
const BASELINE_MS = 15_000;
const OUTAGE_MS = 60_000;
const COMMITTED = 201;
const ROLLED_BACK = 409;

const ascending = (numbers) => [...numbers].sort((one, other) => one - other);
const ordersWith = (status, { responses }) =>
  responses.filter((each) => each.status === status).map((each) => each.order);
const unsent = async (service) => (await service.numbers('SELECT count(*) FROM scheduled_db_outbox'))[0];

/** Waits for further commits, and returns the last one's order. */
function commits(service, count) {
  const earlier = ordersWith(COMMITTED, service).length;
  return until(`${service.name} commits`, () => ordersWith(COMMITTED, service)[earlier + count - 1]);
}

async function recovery(service) {
  const order = await commits(service, 5);
  await until(`the job of ${service.name} ${order} runs`, () => service.runs.has(order));
}

/** Suspends the relay first, so that the application certainly dies between a commit and its send. */
async function killApplication(service) {
  service.relay.signal('SIGSTOP');
  const order = await commits(service, 5);
  await service.application.kill();
  assert.ok((await unsent(service)) > 0);
  service.relay.signal('SIGCONT');
  await until('the job runs without its application', () => service.runs.has(order));
  service.application.start();
}

/**
 * Calls `kill` while each relay has sent rows that it hasn't deleted, so that they are sent twice. The suspended nodes
 * hold the relays' requests, and apply them once the relays are suspended instead.
 */
async function whileSending(services, nodes, kill) {
  for (const node of nodes) node.signal('SIGSTOP');
  await Promise.all(services.map((service) => commits(service, 8)));
  for (const { relay } of services) relay.signal('SIGSTOP');
  for (const node of nodes) node.signal('SIGCONT');
  await Promise.all(services.map((service) => commits(service, 20)));
  const repeated = await Promise.all(services.map(sentButNotDeleted));
  await kill();
  for (const { relay } of services) relay.signal('SIGCONT');
  await Promise.all(services.map(recovery));
  return repeated.flat().length;
}

async function sentButNotDeleted(service) {
  const orders = await service.numbers("SELECT body::json #>> '{payload,order}' FROM scheduled_db_outbox");
  return orders.filter((order) => service.runs.has(order));
}

async function restart(server) {
  await server.kill();
  await server.start();
}

async function killLeader(services, nodes) {
  const leader = await until('there is a leader', async () => {
    const { leader } = await (await fetch(`${nodes[0].url}/debug/cluster`)).json();
    return nodes.find((node) => node.id === leader);
  });
  await leader.kill();
  await Promise.all(services.map(recovery));
  leader.start();
  await leader.ready();
}

/** Measures the requests of a period, none of which may fail. */
async function latency({ responses }, periodMs) {
  const earlier = responses.length;
  await setTimeout(periodMs);
  const period = responses.slice(earlier);
  assert.deepEqual(
    period.filter(({ status }) => status !== COMMITTED && status !== ROLLED_BACK),
    [],
  );
  const times = ascending(period.map(({ millis }) => Math.round(millis)));
  const percentile = (share) => times[Math.floor(times.length * share)];
  return { p50: percentile(0.5), p99: percentile(0.99), perSecond: Math.round((times.length * 1000) / periodMs) };
}

async function stopCluster(services, nodes) {
  const before = await Promise.all(services.map((service) => latency(service, BASELINE_MS)));
  await Promise.all(nodes.map((node) => node.kill()));
  const during = await Promise.all(services.map((service) => latency(service, OUTAGE_MS)));
  for (const [index, service] of services.entries()) {
    const [up, down] = [before[index], during[index]];
    const summary = `${service.name} took ${up.p50} ms (p99 ${up.p99}) with the cluster, and ${down.p50} ms (p99 ${down.p99}) without`;
    console.log(`relay: ${summary}; ${await unsent(service)} rows waited`);
    assert.ok(down.p50 <= 1.5 * up.p50 + 10 && down.p99 <= 2 * up.p99 + 100, summary);
    assert.ok(down.perSecond >= 0.7 * up.perSecond, `${down.perSecond} instead of ${up.perSecond} requests per second`);
  }
}

async function assertOneJobPerRow(service, db) {
  await until(`the outbox of ${service.name} is empty`, async () => (await unsent(service)) === 0);
  const rows = await service.numbers(`SELECT id FROM ${service.table} ORDER BY id`);
  const rollbacks = ordersWith(ROLLED_BACK, service);
  assert.deepEqual(
    ordersWith(COMMITTED, service).filter((order) => !rows.includes(order)),
    [],
  );
  assert.deepEqual(
    rollbacks.filter((order) => rows.includes(order)),
    [],
  );
  assert.ok(rollbacks.length > 0);

  const list = () => db.jobs.list({ queue: service.queue }).toArray();
  assert.equal((await list()).length, rows.length);
  await until('all jobs have run', () => service.runs.size >= rows.length);
  await until('all jobs have completed', async () => (await list()).every((job) => job.status === 'completed'));
  const ordersOfJobs = [...service.runs].flatMap(([order, ids]) => [...ids].map(() => order));
  assert.deepEqual(ascending(ordersOfJobs), rows);
  console.log(
    `relay: ${service.name} has one job for each of ${rows.length} rows, and none for ${rollbacks.length} rollbacks`,
  );
}

test('a committed row gets exactly one job through kills and an outage', async (t) => {
  rmSync(HOME, { recursive: true, force: true });
  mkdirSync(HOME, { recursive: true });
  const program = process.env.SCHEDULED_DB;
  const end = new AbortController();
  const workers = [];
  t.after(() => {
    end.abort();
    return Promise.all(workers.map((worker) => worker.stop()));
  });
  const postgres = await startPostgres(t);
  const nodes = await startCluster(t, program, HOME, 3);
  const urls = nodes.map((node) => node.url);
  const services = await startServices(t, program, HOME, postgres, urls);
  const db = new ScheduledDb({ url: urls, namespace: 'default' });
  for (const { queue, handler, runs } of services) {
    const record = ({ data: { order }, executionId }) =>
      void runs.set(order, new Set(runs.get(order)).add(executionId));
    workers.push(db.work(queue, { [handler]: record }, { concurrency: 50, onError() {} }));
  }
  const load = Promise.all(services.map((service) => sendRequests(service, end.signal)));
  await Promise.all(services.map(recovery));

  let repeated = 0;
  for (let round = 0; round < KILLS; round++) {
    await Promise.all(services.map((service) => killApplication(service).then(() => recovery(service))));
    repeated += await whileSending(services, nodes, () => Promise.all(services.map(({ relay }) => restart(relay))));
    repeated += await whileSending(services, nodes, () => restart(postgres));
    await killLeader(services, nodes);
  }
  console.log(`relay: killed the applications, the relays, the database and the leader ${KILLS} times each`);
  console.log(`relay: ${repeated} rows were sent again after their jobs had run`);
  assert.ok(repeated > 0, 'no kill came between a send and the deletion of its row');
  await stopCluster(services, nodes);

  end.abort();
  await load;
  for (const node of nodes) node.start();
  await Promise.all(nodes.map((node) => node.ready()));
  for (const service of services) await assertOneJobPerRow(service, db);
});
