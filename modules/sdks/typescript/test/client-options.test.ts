import assert from 'node:assert/strict';
import { it } from 'node:test';
import { optionsOf } from '../src/http/client-options.js';

it('never takes a list of URLs or a URL for options without a url', () => {
  const urls = ['http://a.test/', 'http://b.test/'];
  assert.deepEqual(optionsOf(urls as never), { url: urls });
  assert.deepEqual(optionsOf(new URL('http://a.test') as never), { url: ['http://a.test/'] });
  assert.deepEqual(optionsOf({ namespace: 'team' }), { namespace: 'team' });
});
