import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { it } from 'node:test';
import { PACKAGE } from './support/openapi.js';

const FOLDER = `${PACKAGE}src/replay/inference`;
const MAX_LINES = 1699;

it('the inference of branches does not grow', () => {
  const files = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  const text = files.map((name) => readFileSync(`${FOLDER}/${name}`, 'utf8')).join('');
  const lines = text.split('\n').length - 1;
  assert.ok(lines <= MAX_LINES, `${FOLDER} has ${lines} lines, but is frozen at ${MAX_LINES}; see its README.md`);
});
