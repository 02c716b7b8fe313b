import assert from 'node:assert/strict';
import { it } from 'node:test';
import { optionsOf } from '../src/http/client-options.js';
import { ScheduledDb } from '../src/index.js';

it('never takes a list of URLs or a URL for options without a url', () => {
  const urls = ['http://a.test/', 'http://b.test/'];
  assert.deepEqual(optionsOf(urls as never), { url: urls });
  assert.deepEqual(optionsOf(new URL('http://a.test') as never), { url: ['http://a.test/'] });
  assert.deepEqual(optionsOf({ namespace: 'team' }), { namespace: 'team' });
});

it('names an invalid namespace and where it comes from', (t) => {
  assert.throws(() => new ScheduledDb({ namespace: 'a/b' }), /TypeError: namespace is "a\/b"; expected 1 to 63/);
  t.after(() => delete process.env.SCHEDULED_DB_NAMESPACE);
  process.env.SCHEDULED_DB_NAMESPACE = 'Billing_EU';
  assert.throws(() => new ScheduledDb(), /SCHEDULED_DB_NAMESPACE is "Billing_EU"/);
});
