import assert from 'node:assert/strict';
import { existsSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { it } from 'node:test';
import { directory, JAR_ARGUMENTS, JAVA, newProject, RELEASE, ROOT, read, run, staged, startNode } from './support.mjs';

/** Returns a local repository that shares the user's downloads, except for those of Scheduled-DB. */
export function localRepository() {
  for (const [parent, omitted] of [
    ['', 'io'],
    ['io', 'scheduleddb'],
  ]) {
    const source = `${homedir()}/.m2/repository/${parent}`;
    for (const name of existsSync(source) ? readdirSync(source) : []) {
      const link = `${directory(`repository/${parent}`)}/${name}`;
      if (name !== omitted && !existsSync(link)) symlinkSync(`${source}/${name}`, link);
    }
  }
  return directory('repository');
}

/** Returns the directory of the wrapper's Maven, or else of an installed one. */
export async function mavenHome() {
  const maven = ['sh', '-c', '. scripts/lib/project.sh && maven "$@"', 'scripts/maven'];
  return /^Maven home: (.*)/m.exec(await run(ROOT, [...maven, '--version']))[1];
}

const firstXml = (page) => /^```xml\n(.*?)^```/ms.exec(read(`${ROOT}/docs/${page}.md`))[1];

export function mavenTests() {
  it('lets a new Spring Boot project pass its tests, and run with its own node', async (t) => {
    await staged;
    const project = newProject('spring-boot');
    const pom = read(`${project}/pom.xml`).replace(/<!-- From docs\/([\w/-]+)\.md -->/g, (_, page) => firstXml(page));
    writeFileSync(`${project}/pom.xml`, pom.replace('/path/to/release', RELEASE));
    const running = await startNode(t, project, [JAVA, ...JAR_ARGUMENTS, 'dev', '--port=0']);
    const home = await mavenHome();
    const options = [
      `-Dmaven.repo.local=${localRepository()}`,
      `-Drunning.url=${running.url}`,
      `-DargLine=${JAR_ARGUMENTS[0]}`,
    ];
    const variables = {
      MAVEN_OPTS: `${JAR_ARGUMENTS[0]} -XX:+UseSerialGC`,
      XDG_CACHE_HOME: directory('cache'),
      // The application's variables must not configure the node.
      LOG_LEVEL: 'chatty',
      KUBERNETES_SERVICE_HOST: undefined,
    };
    const build = (...goals) => run(project, [`${home}/bin/mvn`, '-B', '-ntp', ...goals, ...options], variables);
    const output = await build('package', 'spring-boot:run');
    assert.match(output, /Tests run: 5, Failures: 0, Errors: 0, Skipped: 0$/m);
    assert.ok((await fetch(`${running.url}/test/clock`)).ok);

    assert.match(output, /INV-1/);
    const dashboard = (log) => [...log.matchAll(/dashboard is at (\S+)/g)].at(-1)[1];
    await assert.rejects(fetch(dashboard(output)));
    const restarted = await build('spring-boot:run');
    assert.match(restarted, /INV-2/);
    assert.equal(dashboard(restarted), dashboard(output));
    const packaged = [JAVA, JAR_ARGUMENTS[0], '-jar', 'target/shop-1.jar'];
    await assert.rejects(run(project, packaged, variables), /scheduled-db.url is not set.*is packaged/);
  });
}
