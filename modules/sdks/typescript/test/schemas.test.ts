import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import type { JobPatch, JobRequest } from '../src/index.js';
import { PACKAGE } from './support/openapi.js';
import { renderSchemaTypes } from './support/schema-types.js';

it('the types match openapi.yaml', () => {
  const isCurrent = readFileSync(`${PACKAGE}src/api/schemas.ts`, 'utf8') === renderSchemaTypes();
  assert.ok(isCurrent, 'src/api/schemas.ts is out of date. Run: scripts/generate');
});

// The compiler checks that the types accept what the manual shows, and reject mistakes.
({ timestamp: new Date(), on_failure: 'https://example.com', retry: { on: ['default', 404] } }) satisfies JobRequest;
({ labels: { team: null }, retry: { max_age: null }, queue: null, timestamp: new Date() }) satisfies JobPatch;
// @ts-expect-error: not a field
({ webhookUrl: 'https://example.com' }) satisfies JobRequest;
// @ts-expect-error: not a policy
({ overlap_policy: 'never' }) satisfies JobRequest;
