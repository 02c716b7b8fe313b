import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import type { TestContext } from 'node:test';

const AUTHORIZATION = `Basic ${Buffer.from('ada:p@ss').toString('base64')}`;

/** Starts a forward proxy that requires a password, records each target, and connects only to `node`. */
export async function forwardProxy(test: TestContext, node: string) {
  const address = { host: '127.0.0.1', port: Number(new URL(node).port) };
  const targets: string[] = [];
  const sockets = new Set<net.Socket>();
  const admits = ({ method, url, headers }: http.IncomingMessage) =>
    headers['proxy-authorization'] === AUTHORIZATION && targets.push(`${method} ${url}`);
  const server = http.createServer((request, response) => {
    if (!admits(request)) {
      response.writeHead(407).end();
      return;
    }
    const { method, url = '', headers } = request;
    const upstream = http.request({ ...address, method, headers, path: url.slice(node.length) }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 0, answer.headers)),
    );
    request.pipe(upstream).on('error', () => response.destroy());
  });
  server.on('connection', (socket) => sockets.add(socket.on('error', () => {})));
  server.on('connect', (request, socket) => {
    if (!admits(request)) {
      socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
      return;
    }
    const upstream = net.connect(address, () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
    sockets.add(upstream.on('error', () => socket.destroy()));
    socket.pipe(upstream).pipe(socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const disconnect = () => sockets.forEach((socket) => socket.destroy());
  test.after(() => {
    server.close();
    disconnect();
  });
  return { url: `http://ada:p%40ss@127.0.0.1:${(server.address() as net.AddressInfo).port}`, targets, disconnect };
}
