import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { Duplex } from 'node:stream';
import tls from 'node:tls';

/** A forward proxy. */
export interface HttpProxy {
  host: string;
  port: number;
  /** The credentials, which only the proxy may see. */
  headers: Record<string, string>;
}

export function parseProxy(text: string): HttpProxy {
  try {
    const { protocol, hostname, port, username, password, pathname, search, hash } = new URL(text);
    const credentials = Buffer.from(decodeURIComponent(`${username}:${password}`)).toString('base64');
    if (protocol === 'http:' && pathname + search + hash === '/') {
      return {
        host: hostname.replace(/^\[|]$/g, ''),
        port: Number(port || 80),
        headers: username || password ? { 'proxy-authorization': `Basic ${credentials}` } : {},
      };
    }
  } catch {
    // Reported below, without the password.
  }
  const shown = String(text).replace(/^(\w+:\/\/)?.*@/s, '$1***@');
  throw new TypeError(`proxy is "${shown}"; expected http://[USER:PASSWORD@]HOST[:PORT]`);
}

/**
 * Returns an agent that reaches a node through CONNECT tunnels. It returns each socket before the tunnel is open, so
 * that the socket counts toward `maxSockets`, and a request's timeout closes it.
 */
export function tunnelAgent(proxy: HttpProxy, node: URL, options: https.AgentOptions): https.Agent {
  const secureContext = tls.createSecureContext(options);
  const createConnection = ({ host, servername }: tls.ConnectionOptions) => {
    const toProxy = net.connect({ host: proxy.host, port: proxy.port, noDelay: true });
    const socket = tunnel(toProxy, `${node.hostname}:${node.port || 443}`, proxy);
    // The agent calls these, so that an idle connection doesn't keep the process alive.
    return Object.assign(tls.connect({ socket, host, servername, secureContext }), {
      ref: () => toProxy.ref(),
      unref: () => toProxy.unref(),
    });
  };
  return Object.assign(new https.Agent(options), { createConnection });
}

/** Returns a stream that holds back its writes until the proxy has connected to `authority`. */
function tunnel(toProxy: net.Socket, authority: string, proxy: HttpProxy): Duplex {
  const stream = new Duplex({
    read: () => toProxy.resume(),
    write: (chunk, _, done) => toProxy.write(chunk, done),
    final: (done) => toProxy.end(done),
    destroy(error, done) {
      toProxy.destroy();
      done(error);
    },
  });
  stream.cork();
  const fail = (error: Error) => stream.destroy(error);
  const headers = { ...proxy.headers, host: authority, connection: 'keep-alive' };
  const request = http.request({ method: 'CONNECT', path: authority, headers, createConnection: () => toProxy });
  request.on('connect', ({ statusCode = 0 }) => {
    if (statusCode >= 300) {
      fail(new Error(`the tunnel was refused with status ${statusCode}`));
      return;
    }
    toProxy.on('data', (chunk) => stream.push(chunk) || toProxy.pause());
    toProxy.on('end', () => stream.push(null)).on('error', fail);
    stream.uncork();
  });
  request.on('error', fail).end();
  return stream;
}
