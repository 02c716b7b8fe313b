// Compiles the TypeScript blocks of guides, so that tests can run the handlers that they export.

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Handler } from '../../src/index.js';
import { PACKAGE } from './openapi.js';

const ROOT = resolve(PACKAGE, '../../..');
const SDK = new URL('../../src/index.js', import.meta.url);

/**
 * Returns the functions that the pages export, by name. What a block only declares must be a global when it runs.
 * The test of the package checks their types.
 */
export async function exportedHandlers(...pages: string[]): Promise<Record<string, Handler>> {
  const directory = mkdtempSync(join(tmpdir(), 'scheduled-db-'));
  try {
    const blocks = pages
      .flatMap((page) => [...readFileSync(join(ROOT, page), 'utf8').matchAll(/^```ts\n(.*?)^```$/gms)])
      .map(([, code = '']) => code.replace("'scheduled-db'", `'${SDK}'`))
      .filter((code) => code.includes('export async function'));
    const files = blocks.map((code, index) => {
      writeFileSync(join(directory, `${index}.mts`), code);
      return `${index}.mts`;
    });
    const options = ['--noCheck', '--target', 'es2023', '--module', 'nodenext'];
    await promisify(execFile)(join(ROOT, 'node_modules/.bin/tsc'), [...options, ...files], { cwd: directory });
    const urls = files.map((file) => pathToFileURL(join(directory, file.replace('.mts', '.mjs'))).href);
    return Object.assign({}, ...(await Promise.all(urls.map((url) => import(url)))));
  } finally {
    rmSync(directory, { recursive: true });
  }
}
