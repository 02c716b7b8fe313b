import type { Agent } from 'node:http';
import type { AgentOptions } from 'node:https';

export interface ClientOptions {
  /** The URL of a node, or the URLs of all nodes for failover. Default: `SCHEDULED_DB_URL`, or else localhost:8080. */
  url?: string | readonly string[] | undefined;
  /** Default: `SCHEDULED_DB_KEY`. */
  apiKey?: string | undefined;
  /** Default: `SCHEDULED_DB_NAMESPACE`, or else `default`. */
  namespace?: string | undefined;
  /** The certificate authorities to trust, in PEM. Default: those of Node.js. */
  ca?: string | undefined;
  /** The client certificate, in PEM, for a node that requires one. */
  cert?: string | undefined;
  /** The private key of `cert`, in PEM. */
  key?: string | undefined;
  /** A forward proxy for all requests: `http://[USER:PASSWORD@]HOST[:PORT]`. */
  proxy?: string | undefined;
  /** Further headers for every request, for example for a proxy. */
  headers?: Record<string, string> | undefined;
  /** Creates an HTTP agent. Return a new one for each call, so that heartbeats keep their own connections. */
  createAgent?: ((options: AgentOptions) => Agent) | undefined;
  /** The time limit for a request, including its retries. Default: 10,000. */
  timeoutMs?: number | undefined;
  /** Receives the server's warnings. By default, each goes to `process.emitWarning` once an hour. */
  onWarning?: ((message: string) => void) | undefined;
}

/** Returns the options for a constructor's argument. Untyped code may also pass a list of URLs, or a `URL`. */
export function optionsOf(argument: ClientOptions | string): ClientOptions {
  const isUrl = typeof argument === 'string' || Array.isArray(argument) || argument instanceof URL;
  return isUrl ? { url: [argument].flat().map(String) } : argument;
}
