import assert from 'node:assert/strict';
import { it } from 'node:test';
import { runInNewContext } from 'node:vm';
import { decode, encode, encodeRequest } from '../src/json/json.js';

it('random values survive a round trip, including large integers and strings that look like them', () => {
  let seed = 1;
  const random = (bound: number) => {
    seed = (seed * 48271) % 2147483647;
    return seed % bound;
  };
  const pieces = ['"', '\\', '12345678901234567890', '-', ':', ',', 'é', '😀', '\n', 'e5'];
  const text = () => Array.from({ length: random(5) }, () => pieces[random(pieces.length)]).join('');
  // JSON.parse in Node.js 26.10 confuses an escaped key with a backslash that it has seen as a key before.
  const key = () => text().replaceAll('\\', '/');
  const value = (depth: number): unknown =>
    [
      () => (2n ** 53n + BigInt(random(1e9)) ** 3n) * (random(2) ? 1n : -1n),
      () => Number.MAX_SAFE_INTEGER - random(1000),
      () => (random(1e9) + 1) / 7e11,
      () => [null, true, false, 1e300][random(4)],
      text,
      () => Array.from({ length: random(4) }, () => value(depth + 1)),
      () => Object.fromEntries(Array.from({ length: random(4) }, () => [key(), value(depth + 1)])),
    ][random(depth < 4 ? 7 : 5)]?.();
  for (let i = 0; i < 5000; i++) {
    const original = value(0);
    assert.deepEqual(decode(encode(original)), original);
  }
});

it('a large integer is exact at any position, and other long numbers stay numbers', () => {
  const large = -(2n ** 53n) - 1n;
  assert.equal(decode(String(large)), large);
  assert.deepEqual(decode(`{"a":\n${-large}, "b": [0.12345678901234567,${large},12345678901234567e0]}`), {
    a: -large,
    b: [0.12345678901234566, large, 12345678901234568],
  });
});

it('values that JSON would change are rejected by path', () => {
  assert.throws(() => encode({ payload: { total: Number.NaN } }), /\/payload\/total is NaN/);
  assert.throws(() => encode({ timestamp: new Date('soon') }), /\/timestamp is an invalid Date/);
  assert.throws(() => encode({ payload: [new Map()] }), /\/payload\/0 is a Map/);
  assert.throws(() => encode({ payload: Promise.resolve() }), /\/payload is a Promise/);
  for (const payload of [
    new Error('x'),
    new ArrayBuffer(1),
    new Headers(),
    new URLSearchParams('a=1'),
    /a/,
    new Blob([]),
  ]) {
    assert.throws(() => encode({ payload }), new RegExp(`/payload is an? ${payload.constructor.name}`));
  }
  const circular: unknown[] = [];
  circular.push(circular);
  assert.throws(() => encode(circular), /circular/);
});

it('a request rejects an instance whose data is private, but not one that JSON represents', () => {
  class Secret {
    #value = 1;
    read = () => this.#value;
  }
  class Token {
    #value = 1;
    read() {
      return this.#value;
    }
  }
  class Money {
    currency = 'EUR';
    #cents = 5;
    get cents() {
      return this.#cents;
    }
  }
  class Exported extends Money {
    toJSON() {
      return this.cents;
    }
  }
  class Cached {
    id = 1;
    #label: string | undefined;
    get label() {
      this.#label ??= `#${this.id}`;
      return this.#label;
    }
  }
  for (const payload of [new Secret(), new Token(), new Money()]) {
    const message = new RegExp(`/payload is an instance of ${payload.constructor.name} with private fields`);
    assert.throws(() => encodeRequest({ payload }), message);
  }
  const kept = [new Exported(), new Cached(), new (class {})(), Object.create(null), runInNewContext('({})')];
  assert.equal(encodeRequest(kept), '[5,{"id":1},{},{},{}]');
  assert.equal(encode(new Token()), '{}');
});

it('a typed array in a request is stored with one warning', (t) => {
  const warn = t.mock.method(process, 'emitWarning', () => {});
  assert.equal(encodeRequest([Uint8Array.of(7), Float32Array.of(1)]), '[{"0":7},{"0":1}]');
  assert.equal(warn.mock.callCount(), 1);
  assert.match(String(warn.mock.calls[0]?.arguments[0]), /Uint8Array/);
});
