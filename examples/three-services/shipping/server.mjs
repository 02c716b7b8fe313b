import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import pg from 'pg';
import { defineTask, outbox, ScheduledDb } from 'scheduled-db';

const MAX_KILOGRAMS = 30;

const pack = defineTask({ name: 'pack', queue: 'shipping' });
const markShipped = defineTask({ name: 'mark-shipped', queue: 'orders' });

const pool = new pg.Pool({ database: 'shipping' });
// Without these listeners, a lost connection would end the process.
pool.on('error', console.error).on('connect', (client) => client.on('error', console.error));
await pool.query('CREATE TABLE IF NOT EXISTS parcels (id integer PRIMARY KEY, kilograms real NOT NULL)');

async function ship(order, kilograms) {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    await client.query('INSERT INTO parcels VALUES ($1, $2)', [order, kilograms]);
    await client.query(outbox.enqueue(markShipped, { order }));
    // This check comes last, to show that a rollback also removes the job.
    const isAccepted = kilograms <= MAX_KILOGRAMS;
    await client.query(isAccepted ? 'COMMIT' : 'ROLLBACK');
    return isAccepted;
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  } finally {
    client.release();
  }
}

createServer(async (request, response) => {
  const order = request.method === 'POST' && /^\/parcels\/(\d+)$/.exec(request.url)?.[1];
  if (!order) return response.writeHead(404).end();
  try {
    const kilograms = Number(new URLSearchParams(await text(request)).get('kilograms'));
    if (await ship(Number(order), kilograms)) response.writeHead(201).end('accepted\n');
    else response.writeHead(409).end('too heavy\n');
  } catch (error) {
    console.error(error);
    response.writeHead(500).end();
  }
}).listen(Number(process.argv[2]), '127.0.0.1');

new ScheduledDb().work([pack.handler((job) => console.log(`shipping: pack order ${job.data.order}`))]);
