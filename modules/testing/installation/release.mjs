import assert from 'node:assert/strict';
import { readdirSync, statSync } from 'node:fs';
import { before, it } from 'node:test';
import { RELEASE, ROOT, read, run, staged, VERSION } from './support.mjs';

export function releaseTests() {
  before(() => staged);

  it('has every file, with its checksum', async () => {
    const checked = (await run(RELEASE, ['sha256sum', '--check', 'SHA256SUMS'], { LC_ALL: 'C' }))
      .match(/.*(?=: OK)/g)
      .filter(Boolean);
    const files = readdirSync(RELEASE, { recursive: true }).filter((file) => statSync(`${RELEASE}/${file}`).isFile());
    assert.deepEqual([...checked, 'SHA256SUMS'].sort(), files.sort());
    const cpu = process.arch === 'x64' ? 'amd64' : process.arch;
    const expected = [`scheduled-db_${VERSION}_${cpu}.deb`, `scheduled-db-${VERSION}-linux-${cpu}.tar.gz`];
    for (const name of [
      'client',
      'junit',
      'outbox',
      'scheduled-db-spring-boot-starter',
      'scheduled-db-test',
      'scheduled-db-dev',
    ]) {
      const base = `maven/io/scheduleddb/${name}/${VERSION}/${name}-${VERSION}`;
      expected.push(`${base}.jar`, `${base}-sources.jar`, `${base}-javadoc.jar`);
      assert.doesNotMatch(read(`${RELEASE}/${base}.pom`), /<parent>/);
    }
    assert.deepEqual(
      expected.filter((file) => !files.includes(file)),
      [],
    );
    const { components } = JSON.parse(read(`${RELEASE}/scheduled-db-${VERSION}.cdx.json`));
    assert.ok(components.some(({ name }) => name === 'sqlite-jdbc'));
  });

  it('has a chart that deploys this version', async () => {
    const chart = await run(RELEASE, ['tar', '-xOf', `helm/scheduled-db-${VERSION}.tgz`, 'scheduled-db/Chart.yaml']);
    assert.equal(/^appVersion: (.*)/m.exec(chart)[1], VERSION);
  });

  it('never replaces a directory of the user', async () => {
    await assert.rejects(run(RELEASE, [`${ROOT}/scripts/release`, 'helm']), /helm is not an empty directory/);
  });
}
