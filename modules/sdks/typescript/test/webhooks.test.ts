import assert from 'node:assert/strict';
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { describe, it, type TestContext } from 'node:test';
import express from 'express';
import { type WebhookCall, WebhookVerificationError, WebhookVerifier } from '../src/index.js';
import { differences, jsonSchema, operations, PACKAGE, schemas } from './support/openapi.js';
import { receiver, serve, suiteNode } from './support/servers.js';

const newSecret = () => `whsec_${randomBytes(32).toString('base64')}`;
const SECRET = newSecret();
const SIGNED = ['webhook-id', 'webhook-timestamp', 'webhook-signature'];
const headersOf = (call: WebhookCall) => Object.fromEntries(SIGNED.map((name) => [name, call.header(name) ?? '']));

describe('webhooks', () => {
  const keyFile = `${PACKAGE}target/signing.pem`;
  writeFileSync(keyFile, generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }));
  const node = suiteNode({ settings: { 'signing-key-file': keyFile } });
  const verifier = new WebhookVerifier(SECRET);

  async function send(webhook_url: string) {
    const { client } = node();
    await client.secrets.put('signing', { value: SECRET });
    const job = { delay: '1s', webhook_url, signing_secret: 'signing', retry: { max_attempts: 1 } };
    const { id } = await client.jobs.create({ ...job, payload: { text: 'Grüße' } });
    await node().advance('1s');
    return (await client.jobs.executions(id).toArray())[0]?.attempts[0];
  }

  async function realCall(t: TestContext): Promise<WebhookCall> {
    const { url, calls } = await receiver(t);
    await send(url);
    return calls[0] as WebhookCall;
  }

  it('a Fetch request is verified with the secret, either secret of a rotation, or the public key', async (t) => {
    const call = await realCall(t);
    for (const keys of [SECRET, [newSecret(), SECRET], await node().client.signingKeys()]) {
      const request = new Request('http://localhost/', { method: 'POST', headers: headersOf(call), body: call.body });
      const verified = await new WebhookVerifier(keys).verifyRequest(request);
      assert.equal(verified.envelope<{ text: string }>().data.text, 'Grüße');
      assert.equal(verified.id, call.id);
    }
  });

  it('a changed, unsigned, old or oversized call is rejected', async (t) => {
    const call = await realCall(t);
    const headers = headersOf(call);
    const publicVerifier = new WebhookVerifier(await node().client.signingKeys());
    for (const each of [verifier, publicVerifier]) {
      assert.throws(() => each.verify(`${call.text()} `, headers), WebhookVerificationError);
      for (const name of SIGNED) {
        for (const value of [undefined, 'v1, v1a,AAAA', `${Number(headers['webhook-timestamp']) + 1}`]) {
          assert.throws(() => each.verify(call.body, { ...headers, [name]: value }), WebhookVerificationError);
        }
      }
    }
    assert.throws(() => new WebhookVerifier(newSecret()).verify(call.body, headers), /No signature matches/);
    const request = new Request('http://localhost/', { method: 'POST', headers, body: call.body });
    await assert.rejects(new WebhookVerifier(SECRET, { maxBodyBytes: 10 }).verifyRequest(request), /maxBodyBytes/);
    const later = Date.now() + 600_000;
    t.mock.method(Date, 'now', () => later);
    assert.throws(() => verifier.verify(call.body, headers), /not within 300 s/);
  });

  it('a missing or malformed key is rejected at once', () => {
    for (const key of [undefined, '', 'whsec_short', 'whpk_AAAA', 'not base64!', [], { keys: [] }]) {
      assert.throws(() => new WebhookVerifier(key), TypeError);
    }
  });

  it('the Express middleware accepts real calls, and explains a body that was already parsed', async (t) => {
    const echo: express.RequestHandler = (request, response) => void response.json(request.webhook.envelope().data);
    const app = express()
      .post('/plain', verifier.express(), echo)
      .post('/raw', express.raw({ type: '*/*' }), verifier.express(), echo)
      .post('/other', new WebhookVerifier(newSecret()).express(), echo)
      .post('/parsed', express.json(), verifier.express(), echo)
      .use(
        ((error, _, response, _next) => void response.status(500).send(error.message)) as express.ErrorRequestHandler,
      );
    const url = await serve(t, app);
    assert.equal((await send(`${url}/plain`))?.response_excerpt, '{"text":"Grüße"}');
    assert.equal((await send(`${url}/raw`))?.http_status, 200);
    assert.equal((await send(`${url}/other`))?.http_status, 401);
    assert.match((await send(`${url}/parsed`))?.response_excerpt ?? '', /before express\.json/);
  });

  it('openapi.yaml describes the real calls and notifications', async (t) => {
    const { client } = node();
    let status = 500;
    const hook = await receiver(t, () => status);
    const alarms = await receiver(t);
    const job = { webhook_url: hook.url, on_failure: alarms.url, retry: { max_attempts: 1 } };
    await client.request('PUT', '/namespaces/team', { body: {} });
    await client.queues.put('mail', {});
    const details = { name: 'Report', labels: { a: 'b' }, queue: 'mail', misfire_policy: 'skip' } as const;
    await client.jobs.put('a', { ...job, ...details, interval: '1h', on_success: alarms.url });
    await client.request('POST', '/namespaces/team/jobs', {
      body: { ...job, interval: '1h', pause_after_failures: 1 },
    });
    await client.jobs.create({ webhook_url: hook.url, after: ['a'], after_outcome: 'any', retry: job.retry });
    await client.jobs.createMany(Array(25).fill({ ...job, delay: '1s' }));
    const unserved = { queue: 'idle', handler: 'h', delay: '20m' };
    await client.queues.put('idle', { on_failure: { url: alarms.url, overdue_after: '10m' } });
    await client.jobs.createMany([unserved, unserved, { ...unserved, on_failure: { overdue_after: '5m' } }]);
    await client.request('POST', '/notifications/test', { body: { job: 'a' } });
    await client.jobs.put('handled', { ...job, interval: '1h' });
    await node().advance('90m');
    await client.request('POST', '/jobs/handled/acknowledge');
    status = 200;
    await node().advance('1h');
    await node().advance('1h', { outage: true });
    await node().advance('5m');

    const callbacks = operations.find(({ operationId }) => operationId === 'createJob')?.callbacks ?? {};
    for (const [name, calls] of [['call', hook.calls] as const, ['notification', alarms.calls] as const]) {
      const { requestBody, parameters = [] } = Object.values(callbacks[name] ?? {})[0]?.post ?? assert.fail(name);
      for (const call of calls) {
        assert.deepEqual(differences(call.json(), jsonSchema(requestBody) ?? assert.fail()), []);
        assert.deepEqual(
          parameters.filter((header) => header.required && !call.header(header.name)),
          [],
        );
      }
    }
    const events = new Set(alarms.calls.map((call) => call.notification().event));
    assert.deepEqual(events, new Set(schemas.Notification?.properties?.event?.['x-extensible-enum']));
    assert.throws(() => alarms.calls[0]?.envelope(), /is not an envelope/);
  });
});
