import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { it } from 'node:test';
import { localRepository, mavenHome } from './maven.mjs';
import { install } from './python.mjs';
import { freePort, POSTGRES, startCluster, startPostgres } from './servers.mjs';
import { directory, RELEASE, ROOT, read, run, staged, VERSION } from './support.mjs';

const TOOLS = process.env.PYTHON_TOOLS;
const SHORT_RUN = '-XX:TieredStopAtLevel=1';

export function threeServicesTests() {
  const skip = !process.env.CI && !(TOOLS && POSTGRES) && 'not installed: the Python tools or PostgreSQL';

  it('lets the example with Django, Spring and Node.js do what its page shows', { skip }, async (t) => {
    await staged;
    const [project, server] = [directory('three-services'), directory('three-services-node')];
    cpSync(`${ROOT}/examples/three-services`, project, { recursive: true });
    await run(server, ['sh', '-c', 'tar -xf "$0"/scheduled-db-*-linux-*.tar.gz --strip-components=1', RELEASE]);
    const wheel = `${RELEASE}/scheduled_db-${VERSION}-py3-none-any.whl`;
    const python = await install('three-services', wheel, [`${TOOLS}/bin/python`, '--system-site-packages']);
    const postgres = await startPostgres(t);
    const [node] = await startCluster(t, `${server}/bin/scheduled-db`, server, 1);
    const variables = {
      ...postgres.variables,
      RELEASE,
      PATH: `${await mavenHome()}/bin:${process.env.JAVA_HOME}/bin:${server}/bin:${python.PATH}:${POSTGRES}`,
      SCHEDULED_DB_URL: node.url,
      JDK_JAVA_OPTIONS: SHORT_RUN,
      MAVEN_OPTS: `-XX:+UseSerialGC -Dmaven.repo.local=${localRepository()}`,
      no_proxy: `127.0.0.1,${process.env.no_proxy ?? ''}`,
      npm_config_audit: 'false',
      npm_config_prefer_offline: 'true',
    };
    const ports = { 8000: await freePort(), 3000: await freePort() };
    const page = read(`${project}/README.md`).replace(/\b[83]000\b/g, (port) => ports[port]);
    const [setup, commands, shown] = [...page.matchAll(/^```(?:sh|text)\n(.*?)^```/gms)].map((block) => block[1]);

    // Bash takes its input for a remote shell's socket, and would read a ~/.bashrc that changes the PATH.
    await run(project, ['bash', '--norc', '-e', '-o', 'pipefail', '-c', setup], variables);
    // timeout also ends the services, because it signals its process group.
    const printed = await run(
      project,
      ['timeout', '240', 'bash', '--norc', '-c', `${commands}wait 2>/dev/null`],
      variables,
    ).catch(String);

    const log = read(`${project}/services.log`);
    assert.equal(printed, shown, `${printed}\n${log}`);
    assert.doesNotMatch(log, /inside a transaction/);
    const { jobs } = await (await fetch(`${node.url}/jobs`)).json();
    assert.deepEqual(jobs.map((job) => job.handler).sort(), ['charge', 'mark-shipped', 'pack']);
  });
}
