import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { after, before, beforeEach, type TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Problem } from '../../src/api/schemas.js';
import { WebhookCall } from '../../src/index.js';
import { TestNode, type TestNodeOptions } from '../../src/testing.js';
import { differences, jsonSchema, operations, resolve, schemas } from './openapi.js';

export const START = '2030-01-01T00:00:00.000Z';

/** Starts one node for the enclosing suite, and resets it before each test. */
export function suiteNode(options?: TestNodeOptions): () => TestNode {
  let node: TestNode;
  before(async () => {
    node = await TestNode.start({ now: START, ...options });
  });
  beforeEach(() => node.reset());
  after(() => node.stop());
  return () => node;
}

/** Serves requests on a free loopback port until the test ends, and returns the URL. */
export async function serve(test: TestContext, listener: http.RequestListener): Promise<string> {
  const server = http.createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  test.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Returns a loopback URL at which nothing listens. */
export async function closedUrl(): Promise<string> {
  const server = http.createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return `http://127.0.0.1:${port}`;
}

/** Starts a receiver that records its calls. */
export async function receiver(test: TestContext, status: (call: WebhookCall) => number = () => 204) {
  const calls: WebhookCall[] = [];
  const url = await serve(test, async (request, response) => {
    const call = new WebhookCall(await buffer(request), request.headers);
    calls.push(call);
    response.writeHead(status(call)).end();
  });
  return { url, calls };
}

export interface Exchange {
  method: string;
  url: string;
  headers: http.IncomingHttpHeaders;
  body: string;
  operationId: string | undefined;
}

/**
 * What a proxy does with a request instead of passing it on. `lose` passes it on and drops the response, and `delayMs`
 * passes it on late.
 */
export type Fault =
  'lose' | 'hang' | { send: string } | { delayMs: number } | Omit<Problem, 'type' | 'title'> | undefined;

/** Starts a proxy that records requests, injects faults, and checks every response against openapi.yaml. */
export async function proxy(test: TestContext, target: string, fault: (exchange: Exchange) => Fault = () => undefined) {
  const exchanges: Exchange[] = [];
  const violations: string[] = [];
  const url = await serve(test, async (request, response) => {
    const { method = '', url = '', headers } = request;
    const body = (await buffer(request)).toString();
    const operation = findOperation(method, url);
    const exchange = { method, url, headers, body, operationId: operation?.operationId };
    exchanges.push(exchange);
    const action = fault(exchange);
    if (typeof action === 'object' && 'status' in action) {
      response.writeHead(action.status).end(JSON.stringify({ type: 'about:blank', title: 'Injected', ...action }));
    } else if (action !== 'hang') {
      if (typeof action === 'object' && 'delayMs' in action) {
        await sleep(action.delayMs);
      }
      const sent = typeof action === 'object' && 'send' in action ? action.send : body;
      const length = { 'content-length': Buffer.byteLength(sent) };
      const upstream = http.request(target + url, { method, headers: { ...headers, ...length } }, async (answer) => {
        const text = (await buffer(answer).catch(() => '')).toString();
        const described = operation?.responses[answer.statusCode ?? 0];
        const content = described && resolve(described).content?.['application/json'];
        const variant = /dry_run/.test(url) ? content?.['x-dry-run'] : headers.prefer && content?.['x-minimal'];
        const schema = variant ? schemas[variant] : jsonSchema(described);
        violations.push(...(described ? [] : [`${method} ${url} doesn't document status ${answer.statusCode}`]));
        violations.push(...(schema && text ? differences(JSON.parse(text), schema, `${method} ${url} `) : []));
        action === 'lose' ? response.destroy() : response.writeHead(answer.statusCode ?? 0, answer.headers).end(text);
      });
      upstream.on('error', () => response.destroy()).end(sent);
      response.on('close', () => response.writableEnded || upstream.destroy());
    }
  });
  test.after(() => assert.deepEqual(violations, []));
  return { url, exchanges };
}

/** Prefers an exact path, such as `/jobs/batch`, to a template, such as `/jobs/{id}`. */
function findOperation(method: string, url: string) {
  const path = url.replace(/\?.*/, '').replace(/^\/namespaces\/[^/]+(?=\/)/, '');
  const candidates = operations.filter((each) => each.method === method);
  return (
    candidates.find((each) => each.path === path) ??
    candidates.find((each) => new RegExp(`^${each.path.replace(/\{\w+\}/g, '[^/]+')}$`).test(path))
  );
}

/** Returns a fault that affects only the first request that matches. */
export function firstOnly(fault: Fault, matches: (exchange: Exchange) => boolean = () => true) {
  let used = false;
  return (exchange: Exchange): Fault => {
    if (used || !matches(exchange)) {
      return undefined;
    }
    used = true;
    return fault;
  };
}
