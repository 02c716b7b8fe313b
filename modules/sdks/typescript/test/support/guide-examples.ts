// Compiles the TypeScript blocks of guides, so that tests can run them. The test of the package checks their types.

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Handler, ScheduledDb } from '../../src/index.js';
import { PACKAGE } from './openapi.js';

const ROOT = resolve(PACKAGE, '../../..');
const SDK = new URL('../../src/index.js', import.meta.url);
const SCRIPT = readFileSync(join(ROOT, 'modules/testing/sdk/src/test/resources/guide-scenarios.txt'), 'utf8');

export const SCENARIOS = [...SCRIPT.matchAll(/^(([\w-]+)\/[\w-]+): (.*)\n((?: {2}.*\n)+)/gm)].map(
  ([, example = '', page = '', title = '', steps = '']) => ({
    example,
    page,
    title,
    steps: steps.trim().split(/\n +/),
  }),
);

/** Runs an example's blocks in one scope. Before each block, it asks `proceed` whether to continue. */
export type Example = (db: ScheduledDb, shop: object, proceed: () => Promise<boolean>) => Promise<void>;

export const readGuide = (page: string) => readFileSync(join(ROOT, `docs/guides/${page}.md`), 'utf8');

function blocks(page: string) {
  const matches = readGuide(page).matchAll(
    /^(?:<!-- example: (\S+) -->\n```python\n[^`]*```\n\n)?```ts\n(.*?)^```$/gms,
  );
  return [...matches].map(([, name, code = '']) => ({ example: `${page}/${name}`, code }));
}

/** Returns a module whose default export has every example of the scenarios' pages, as an `Example`. */
export function examplesModule(): string {
  const all = [...new Set(SCENARIOS.map(({ page }) => page))].flatMap(blocks);
  const functions = [...new Set(all.map(({ example }) => example))].map((name) => {
    const body = all
      .filter(({ example }) => example === name)
      .map(({ code }) => `if (!(await proceed())) return;\n${code}`);
    return `async '${name}'(db: ScheduledDb, shop: Shop, proceed: () => Promise<boolean>) {\n${body.join('')}},`;
  });
  return `import { defineTask, JobFailure, type ScheduledDb, StepFailedError } from 'scheduled-db';
    type Action = 'ask' | 'book' | 'cancel' | 'charge' | 'express' | 'mail' | 'post'
      | 'refund' | 'remind' | 'report' | 'ship' | 'sync';
    type Service<Result> = (...values: (string | number)[]) => Promise<Result>;
    type Shop = Record<Action, Service<void>> & Record<'pay' | 'upload', Service<string>>;
    export default {\n${functions.join('\n')}};`;
}

/** Returns the examples by their names in the scenarios. */
export async function loadExamples(): Promise<Record<string, Example>> {
  const [module] = await load([examplesModule()]);
  return module.default;
}

/** Returns the functions that the page exports, by name. What a block only declares must be a global when it runs. */
export async function exportedHandlers(page: string): Promise<Record<string, Handler>> {
  return Object.assign({}, ...(await load(blocks(page).map(({ code }) => code))));
}

async function load(sources: string[]) {
  const directory = mkdtempSync(join(tmpdir(), 'scheduled-db-'));
  try {
    const files = sources.map((code, index) => {
      writeFileSync(join(directory, `${index}.mts`), code.replace("'scheduled-db'", `'${SDK}'`));
      return `${index}.mts`;
    });
    const options = ['--noCheck', '--target', 'es2023', '--module', 'nodenext'];
    await promisify(execFile)(join(ROOT, 'node_modules/.bin/tsc'), [...options, ...files], { cwd: directory });
    const urls = files.map((file) => pathToFileURL(join(directory, file.replace('.mts', '.mjs'))).href);
    return await Promise.all(urls.map((url) => import(url)));
  } finally {
    rmSync(directory, { recursive: true });
  }
}
