import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { PACKAGE } from './openapi.js';

const KEY = Buffer.alloc(32, 7);
export const SECRET = `whsec_${KEY.toString('base64')}`;

/** Returns a file from the manual's recipes for other hosts. */
export function recipe(name: string): string {
  const blocks = readFileSync(`${PACKAGE}../../../docs/sdks/typescript-hosts.md`, 'utf8').split(/^```\w*\n/m);
  return blocks.find((block) => block.startsWith(`// ${name}\n`)) ?? assert.fail(`the manual has no file ${name}`);
}

/** Returns the body and the headers of a call that is signed with `SECRET`. */
export function signedCall() {
  const body = '{"type":"job.due","job_id":"a","scheduled_at":"2030-01-01T00:00:00Z","attempt":1,"data":7}';
  const timestamp = String(Math.floor(Date.now() / 1000));
  const signature = createHmac('sha256', KEY).update(`a.${timestamp}.${body}`).digest('base64');
  return {
    body,
    headers: { 'webhook-id': 'a', 'webhook-timestamp': timestamp, 'webhook-signature': `v1,${signature}` },
  };
}
