import assert from 'node:assert/strict';
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { before, it } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { directory, JAR, JAR_ARGUMENTS, JAVA, JDK_17, ROOT, run, staged, startNode, VERSION } from './support.mjs';

const FLAGS = ['--http-port=0', '--log-format=json'];

async function awaitText(url, pattern) {
  let text = '';
  for (const deadline = Date.now() + 60_000; Date.now() < deadline; await setTimeout(100)) {
    const response = await fetch(url, { headers: { accept: url.endsWith('/') ? 'text/html' : '*/*' } });
    text = await response.text();
    if (response.ok && pattern.test(text)) return;
  }
  assert.fail(`${url} never matched ${pattern}: ${text}`);
}

export function jarTests() {
  const home = directory('with spaces');
  const jar = (...args) => run(home, [JAVA, ...JAR_ARGUMENTS, ...args]);
  before(() => staged);

  it('runs a node and the CLI without other programs, and scripts/run continues with its data on macOS', async (t) => {
    const node = await startNode(t, home, [JAVA, ...JAR_ARGUMENTS, ...FLAGS], { PATH: '/nowhere' });
    assert.match(node.url, /127\.0\.0\.1/);
    await awaitText(`${node.url}/health`, /"leader"/);
    await jar('jobs', 'create', 'first', '--in=1s', '--method=GET', `--url=${node.url}/health`, `--server=${node.url}`);
    await awaitText(`${node.url}/jobs/first`, /"status":"completed"/);
    await awaitText(`${node.url}/metrics`, /^scheduled_db_/m);
    await awaitText(`${node.url}/`, /<html/);
    assert.deepEqual(await node.stop(), [0, null]);

    for (const file of ['scripts', 'pom.xml', 'jlink/README.md', 'modules/README.md']) {
      cpSync(`${ROOT}/${file}`, `${home}/${file}`, { recursive: true });
    }
    cpSync(JAR, `${home}/target/scheduled-db.jar`);
    writeFileSync(`${home}/uname`, '#!/bin/sh\necho Darwin\n', { mode: 0o755 });
    const variables = { PATH: `${home}:${process.env.PATH}`, SCHEDULED_DB_JVM_OPTIONS: JAR_ARGUMENTS[0] };
    const restarted = await startNode(t, home, ['scripts/run', ...FLAGS], variables);
    await awaitText(`${restarted.url}/jobs/first`, /"status":"completed"/);
  });

  it('ends a test node with an input that is not a Linux pipe, and deletes its data', async () => {
    const temporary = directory('temporary');
    const command = [JAVA, `-Djava.io.tmpdir=${temporary}`, ...JAR_ARGUMENTS, 'dev', '--watch-stdin', '--port=0'];
    assert.match(await run(home, ['sh', '-c', 'exec "$@" </dev/null', 'sh', ...command]), /^(\{"url".*\n)?$/);
    assert.deepEqual(readdirSync(temporary), []);
  });

  it('knows its version', async () => {
    assert.equal(await jar('--version'), `scheduled-db ${VERSION}\n`);
  });

  it('refuses what needs Linux', async () => {
    await assert.rejects(jar('--discovery-strategy=static'), /the portable jar runs a single node/);
    const work = [JAVA, '-Dos.name=Mac OS X', ...JAR_ARGUMENTS, 'work', '--queue=q', '--config=commands.yaml'];
    await assert.rejects(run(home, work), /work needs Linux, but this is Mac OS X/);
  });

  it('names the Java version that it needs', { skip: !JDK_17 && 'there is no JDK 17' }, async () => {
    await assert.rejects(run(home, [`${JDK_17}/bin/java`, '-jar', JAR]), /Java 25 or later is required.* is Java 17/);
  });
}
