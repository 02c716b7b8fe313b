import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { it } from 'node:test';
import { findJava } from '../src/test-node/java-finder.js';
import { TestNode } from '../src/testing.js';
import { Worker } from '../src/worker/worker.js';

it('connects to a running test node, resets it, and leaves it running', async (t) => {
  const owner = await TestNode.start({ now: '2030-01-01T00:00:00Z' });
  t.after(() => owner.stop());
  await owner.client.jobs.create({ delay: '1h' });
  const now = new Date('2027-03-01T00:00:00Z');
  const node = await TestNode.start({ program: owner.url, now });
  assert.deepEqual(await node.client.jobs.list().toArray(), []);
  await node.advance('1d');
  await node.reset();
  await node.stop();
  assert.deepEqual(await owner.now(), now);
  await assert.rejects(TestNode.start({ program: owner.url, settings: { 'log-level': 'info' } }), /pass --log-level/);
});

it('await using stops a worker and a test node at the end of their block', async (t) => {
  const stops = [Worker, TestNode].map(({ prototype }) => t.mock.method(prototype, 'stop').mock);
  {
    await using node = await TestNode.start();
    await using worker = node.client.work('q', { run() {} });
    await worker.ready;
  }
  assert.deepEqual(
    stops.map((stop) => stop.callCount()),
    [1, 1],
  );
});

it('finds a recent JDK in the layouts of macOS and Windows', (t) => {
  const home = mkdtempSync(join(tmpdir(), 'jdks-'));
  t.after(() => rmSync(home, { recursive: true }));
  const jdk = (path: string, version: string, program = 'java') => {
    mkdirSync(join(home, path, 'bin'), { recursive: true });
    writeFileSync(join(home, path, 'release'), `JAVA_VERSION="${version}"\n`);
    writeFileSync(join(home, path, 'bin', program), '');
    return join(home, path, 'bin', program);
  };
  jdk('old', '17.0.15');
  jdk('image', '25"\nMODULES="io.scheduleddb.server');
  const mac = jdk('Library/Java/JavaVirtualMachines/a.jdk/Contents/Home', '25');
  const windows = jdk('Program Files/jdk', '26.0.1', 'java.exe');
  assert.equal(findJava({ JAVA_HOME: `${home}/old`, PATH: `${home}/image/bin` }, home), mac);
  assert.equal(findJava({ PATH: `${home}/Program Files/jdk/bin` }, home), windows);
  assert.throws(() => findJava({ JAVA25_HOME: `${home}/old` }, home), /old"; expected the directory of a JDK 25/);
});
