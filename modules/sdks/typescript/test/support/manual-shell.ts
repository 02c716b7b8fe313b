// Follows a page of the manual in one shell, as a reader would, and compares the output with what the page shows.

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { PACKAGE } from './openapi.js';

const END_OF_BLOCK = '<end of block>\n';
const BLOCK_TIMEOUT_MS = 60_000;

/** Makes curl print its `Warning` headers, as the CLI does. */
const SHOW_WARNINGS = `curl() (
  headers=$(mktemp "$HOME/headers.XXXXXX")
  command curl -D "$headers" "$@" || exit
  grep '^Warning: ' "$headers" >&2 || :
)`;

/** Commands, and the output that the page shows for them, in which `…` matches any text. */
export interface Recipe {
  commands: string;
  shown: string | undefined;
}

/** Returns the reason for skipping a test that needs these programs. In CI, nothing is skipped. */
export function missingTools(...programs: string[]): string | false {
  const missing = programs.filter((program) => spawnSync(program, ['--version']).error);
  return !process.env.CI && missing.length > 0 && `needs ${missing.join(' and ')}`;
}

/** Reads a page's `sh` blocks, each with the `text` block after it. A block that starts with `// NAME.mjs` is a file. */
export function recipes(page: string): Recipe[] {
  const blocks = [...readFileSync(resolve(PACKAGE, '../../..', page), 'utf8').matchAll(/^```(\w+)\n(.*?)^```$/gms)];
  return blocks.flatMap(([, language, text = ''], index) => {
    const file = /^\/\/ (\S+\.mjs)\n/.exec(text)?.[1];
    if (file) return { commands: `cat > ${file} <<'END'\n${text}END\n`, shown: '' };
    if (language !== 'sh') return [];
    // The test supplies the node and the SDK. scripts/test-installation tests the ways to install them.
    const commands = text.replace(/^(npm |\.\/scripts\/).*/gm, ':');
    const next = blocks[index + 1];
    return { commands, shown: next?.[1] === 'text' ? next[2] : undefined };
  });
}

/**
 * Ignores the amount of whitespace, because pages wrap long lines. Without shown output, no request may be rejected.
 * No request may warn unless the page shows that.
 */
export function matches(shown: string | undefined, printed: string): boolean {
  if (printed.includes('Warning: ') && !shown?.includes('Warning: ')) return false;
  if (shown === undefined) return !printed.includes('/problems/');
  const pattern = shown.replace(/\s/g, '').replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return new RegExp(`^${pattern.replaceAll('…', '.*')}$`).test(printed.replace(/\s/g, ''));
}

/** A shell in an empty directory, with the CLI and the SDK, in which ports 8080 and 9000 map to the test's own. */
export class ManualShell {
  readonly #home = mkdtempSync(join(tmpdir(), 'scheduled-db-'));
  readonly #nodeHost: string;
  readonly #receiverPort: number;
  readonly #shell;
  #output = '';

  static async start(nodeUrl: string): Promise<ManualShell> {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    await once(server.close(), 'close');
    return new ManualShell(nodeUrl, port);
  }

  private constructor(nodeUrl: string, receiverPort: number) {
    this.#nodeHost = new URL(nodeUrl).host;
    this.#receiverPort = receiverPort;
    const sdk = join(this.#home, 'node_modules/scheduled-db');
    const cwd = join(this.#home, 'work');
    for (const directory of [sdk, cwd]) mkdirSync(directory, { recursive: true });
    writeFileSync(join(sdk, 'package.json'), '{"exports": "./index.mjs"}');
    writeFileSync(join(sdk, 'index.mjs'), `export * from "${new URL('../../src/index.js', import.meta.url)}";`);
    // Hides curl's progress meter, which a terminal doesn't show either.
    writeFileSync(join(this.#home, '.curlrc'), 'silent\nshow-error\n');
    const PATH = `${dirname(process.env.SCHEDULED_DB ?? '')}:${process.env.PATH}`;
    const env = { PATH, HOME: this.#home, SCHEDULED_DB_URL: nodeUrl, TZ: 'UTC', LANG: 'C.UTF-8' };
    this.#shell = spawn('sh', ['-e'], { cwd, env, detached: true });
    this.#shell.stdout.setEncoding('utf8').on('data', (text) => {
      this.#output += text;
    });
    this.#shell.stdin.write(`exec 2>&1\n${SHOW_WARNINGS}\n`);
  }

  /** Returns the output since the last commands began, including that of background processes. */
  get printed(): string {
    return this.#output.replace(END_OF_BLOCK, '').replaceAll(`localhost:${this.#receiverPort}`, 'localhost:9000');
  }

  /** Runs commands, and calls `tick` until they have ended and `isDone` is true. */
  async run(commands: string, tick?: () => Promise<unknown>, isDone = () => true): Promise<void> {
    const local = commands.replaceAll('localhost:8080', this.#nodeHost).replace(/\b9000\b/g, `${this.#receiverPort}`);
    this.#output = '';
    this.#shell.stdin.write(`{\n${local}\n} < /dev/null\nprintf '${END_OF_BLOCK}'\n`);
    const deadline = Date.now() + BLOCK_TIMEOUT_MS;
    while (!(this.#output.includes(END_OF_BLOCK) && isDone())) {
      assert.ok(this.#shell.exitCode === null && Date.now() < deadline, `${commands}printed\n${this.printed}`);
      await Promise.all([setTimeout(20), tick?.()]);
    }
  }

  /** Stops the shell with its background processes, and deletes its files. */
  stop(): void {
    try {
      if (this.#shell.pid) process.kill(-this.#shell.pid, 'SIGKILL');
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
    rmSync(this.#home, { recursive: true, maxRetries: 3 });
  }
}
