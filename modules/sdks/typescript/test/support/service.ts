import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import type { TestContext } from 'node:test';
import { serve } from './servers.js';

export interface FakeNode {
  url: string;
  /** A frozen node accepts connections and requests, but doesn't respond. */
  isFrozen: boolean;
  probes: number;
  requests: { headers: IncomingMessage['headers']; body: string }[];
}

/** Starts a node that answers health checks itself, and passes the other requests to `respond` with their number. */
export async function fakeNode(
  test: TestContext,
  respond: (response: ServerResponse, count: number) => unknown = (response) => response.end('{"leases":[]}'),
): Promise<FakeNode> {
  const node: FakeNode = { url: '', isFrozen: false, probes: 0, requests: [] };
  node.url = await serve(test, async (request, response) => {
    const body = await text(request);
    const isProbe = request.url === '/health/live';
    isProbe ? node.probes++ : node.requests.push({ headers: request.headers, body });
    if (!node.isFrozen) {
      isProbe ? response.end('{}') : respond(response, node.requests.length);
    }
  });
  return node;
}

/** Starts a TCP load balancer that gives each new connection to the next of these nodes, and the rest to the last. */
export async function service(test: TestContext, order: FakeNode[]): Promise<string> {
  const sockets: Socket[] = [];
  const server = createServer((client) => {
    const { url } = (order.length > 1 ? order.shift() : order[0]) as FakeNode;
    const node = connect(Number(new URL(url).port), '127.0.0.1');
    sockets.push(client, node);
    client.on('error', () => node.destroy()).pipe(node);
    node.on('error', () => client.destroy()).pipe(client);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  test.after(() => {
    server.close();
    sockets.forEach((socket) => socket.destroy());
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
