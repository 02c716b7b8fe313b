// Times page loads in Chromium, which it controls with the DevTools protocol over a pipe.
import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';

/**
 * Runs before the page's own scripts. `shown` is when the last loading indicator disappeared, and `complete` when the
 * last response had arrived too. A page has finished once it has been idle for 300 ms.
 */
const OBSERVER = `
  let pending = 0, shown = 0, complete = 0, wasLoading = true;
  const send = fetch;
  globalThis.fetch = (...args) => {
    pending++;
    return send(...args).finally(() => { pending--; complete = performance.now(); });
  };
  let resolve;
  globalThis.timing = new Promise(each => { resolve = each; });
  globalThis.follow = async hash => {
    const start = complete = performance.now();
    location.hash = hash;
    await new Promise(each => addEventListener('hashchange', each, { once: true }));
    wasLoading = true;
    const { error } = await new Promise(each => { resolve = each; });
    return { shown: shown - start, complete: complete - start, error };
  };
  setInterval(() => {
    const isLoading = !document.querySelector('main h1') || document.querySelector('.loading') !== null;
    if (isLoading || wasLoading) shown = complete = performance.now();
    wasLoading = isLoading;
    if (pending === 0 && performance.now() > complete + 300) {
      resolve({ shown, complete, error: document.querySelector('main .notice.bad[role=alert]')?.textContent });
    }
  }, 10);`;
const TIMEOUT_MS = 120_000;

export class Browser {
  #process;
  #messages = new EventEmitter();
  #lastId = 0;
  /** @type {string|undefined} */
  #sessionId;

  /** @param {string} profile a directory for the browser's data */
  constructor(profile) {
    this.#process = spawn(
      'chromium',
      [
        '--headless=new',
        '--remote-debugging-pipe',
        `--user-data-dir=${profile}`,
        '--window-size=1360,1000',
        '--disable-gpu',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // Chromium doesn't start as root otherwise.
        ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
      ],
      { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] },
    );
    let rest = '';
    /** @type {import('node:stream').Readable} */ (this.#process.stdio[4]).setEncoding('utf8').on('data', (text) => {
      const parts = (rest + text).split('\0');
      rest = parts.pop() ?? '';
      for (const message of parts.map((each) => JSON.parse(each))) {
        this.#messages.emit(String(message.id ?? message.method), message);
      }
    });
  }

  async openTab() {
    const { targetId } = await this.send('Target.createTarget', { url: 'about:blank' });
    this.#sessionId = (await this.send('Target.attachToTarget', { targetId, flatten: true })).sessionId;
    await this.send('Page.enable');
    await this.send('Page.addScriptToEvaluateOnNewDocument', { source: `{${OBSERVER}}` });
  }

  /** @type {(url: string) => Promise<{shown: number, complete: number}>} in milliseconds since the navigation */
  async load(url) {
    await this.navigate('about:blank');
    await this.navigate(url);
    return this.#timing('timing', url);
  }

  /** @param {string} hash a page to open within the loaded dashboard, as a link does */
  follow(hash) {
    return this.#timing(`follow(${JSON.stringify(hash)})`, hash);
  }

  /** @type {(expression: string, url: string) => Promise<{shown: number, complete: number}>} */
  async #timing(expression, url) {
    const {
      result: { value },
    } = await this.send('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true });
    if (value.error) {
      throw new Error(`${url} shows an error: ${value.error}`);
    }
    return value;
  }

  /** @param {string} url */
  async navigate(url) {
    await Promise.all([this.#next('Page.loadEventFired'), this.send('Page.navigate', { url })]);
  }

  /** @type {(method: string, params?: object) => Promise<any>} */
  async send(method, params = {}) {
    const id = ++this.#lastId;
    const input = /** @type {import('node:stream').Writable} */ (this.#process.stdio[3]);
    input.write(`${JSON.stringify({ id, method, params, sessionId: this.#sessionId })}\0`);
    const [{ result, error }] = await this.#next(String(id));
    if (error) {
      throw new Error(`${method} failed: ${error.message}`);
    }
    return result;
  }

  /** @param {string} name an event, or the ID of a request */
  #next(name) {
    return once(this.#messages, name, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  }

  async close() {
    if (this.#process.kill()) {
      await once(this.#process, 'exit');
    }
  }
}
