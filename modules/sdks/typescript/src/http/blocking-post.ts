// Sends requests from a listener for `exit`, after which the event loop never runs again. Another thread sends them,
// while this one is blocked.
import type https from 'node:https';

/** A POST request, as data that can be copied to another thread. */
export interface DetachedPost {
  /** All of these are tried at once, and one success is enough. */
  urls: string[];
  agent: https.AgentOptions;
  headers: Record<string, string>;
  body: string;
}

/** It is text, because a bundler wouldn't include a separate file, and could rewrite a function. */
const SCRIPT = `
  const { posts, done } = process.getBuiltinModule('node:worker_threads').workerData;
  const send = (url, { agent, headers, body }) => new Promise((resolve, reject) => {
    const { Agent, request } = process.getBuiltinModule(url.startsWith('https:') ? 'node:https' : 'node:http');
    request(url, { method: 'POST', headers, agent: new Agent(agent) }, ({ statusCode }) =>
      statusCode < 300 ? resolve() : reject()).on('error', reject).end(body);
  });
  Promise.allSettled(posts.map((post) => Promise.any(post.urls.map((url) => send(url, post))))).then(() => {
    Atomics.store(done, 0, 1);
    Atomics.notify(done, 0);
  });
`;

/** Blocks until the requests have ended, or for `timeoutMs`. Throws if the runtime allows no threads. */
export function postBlocking(posts: DetachedPost[], timeoutMs: number): void {
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  const done = new Int32Array(new SharedArrayBuffer(4));
  // The thread must not load the application's preloaded modules again.
  const env = { ...process.env, NODE_OPTIONS: '' };
  new Worker(SCRIPT, { eval: true, execArgv: [], env, workerData: { posts, done } }).unref();
  Atomics.wait(done, 0, 0, timeoutMs);
}
