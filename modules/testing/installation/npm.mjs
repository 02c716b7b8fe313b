import assert from 'node:assert/strict';
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { before, it } from 'node:test';
import { directory, JAR, newProject, RELEASE, ROOT, read, run, staged, VERSION } from './support.mjs';

const QUIET = ['--prefer-offline', '--no-audit', '--no-fund'];

const BOTH_WAYS = `import { JobFailure } from 'scheduled-db';
  import { TestNode } from 'scheduled-db/testing';
  import required from './required.cjs';
  console.log(JobFailure === required.JobFailure, TestNode === required.TestNode);`;

const REQUIRED = `it('loads', () => {
  expect(require('scheduled-db').ScheduledDb).toBeDefined();
  expect(require('scheduled-db/testing').TestNode).toBeDefined();
});`;

const TYPED = `import { defineTask, ScheduledDb, type Job } from 'scheduled-db';
  import { TestNode } from 'scheduled-db/testing';
  export const client: Promise<ScheduledDb> = TestNode.start().then((node) => node.client);
  // @ts-expect-error
  export const job: Promise<Job> = new ScheduledDb().jobs.get(1);
  export const task = defineTask<{ id: number }, string>({ name: 'send', queue: 'mail' });
  export const result: Promise<string> = new ScheduledDb().enqueue(task, { id: 1 }).then((sent) => sent.result());
  // @ts-expect-error
  new ScheduledDb().enqueue(task, {});`;

async function assertLoadsBothWays(project) {
  writeFileSync(`${project}/both.mjs`, BOTH_WAYS);
  writeFileSync(
    `${project}/required.cjs`,
    "module.exports = { ...require('scheduled-db'), ...require('scheduled-db/testing') };",
  );
  // Like Jest, this lets `require` load only CommonJS.
  assert.equal(await run(project, ['node', '--no-require-module', 'both.mjs']), 'true true\n');
}

export function npmTests() {
  const project = newProject('nestjs');
  const tool = (name, ...args) => run(project, [`node_modules/.bin/${name}`, ...args], { SCHEDULED_DB: JAR });

  before(async () => {
    await run(project, ['npm', 'ci', '--ignore-scripts', ...QUIET]);
    await staged;
    await run(project, ['npm', 'install', '--ignore-scripts', ...QUIET, `${RELEASE}/scheduled-db-${VERSION}.tgz`]);
  });

  it('lets a new NestJS project pass its tests with Jest', async () => {
    const command = ['npm', 'test', '--', '--cacheDirectory', directory('jest')];
    assert.match(await run(project, command, { SCHEDULED_DB: JAR }), /Tests: +2 passed, 2 total/);
  });

  it('loads in Jest without the flag for ES modules, which NestJS needs', async () => {
    writeFileSync(`${project}/plain.test.js`, REQUIRED);
    const config = JSON.stringify({ testMatch: ['<rootDir>/plain.test.js'], transform: {} });
    assert.match(await tool('jest', '--config', config, '--no-cache'), /Tests: +1 passed, 1 total/);
  });

  it('lets the same tests pass with Vitest', async () => {
    assert.match(await tool('vitest', 'run', '--globals', 'src'), /Tests +2 passed \(2\)/);
  });

  it('gives import and require the same classes, also in a bundle', async () => {
    await assertLoadsBothWays(project);
    await tool('esbuild', 'both.mjs', '--bundle', '--platform=node', '--format=esm', '--outfile=bundle.mjs');
    assert.equal(await run(project, ['node', 'bundle.mjs']), 'true true\n');
  });

  it('has types in each module mode of TypeScript', () => {
    const ts = createRequire(`${project}/`)('typescript');
    const files = ['ts', 'cts', 'mts'].map((extension) => `${project}/typed.${extension}`);
    for (const file of files) writeFileSync(file, TYPED);
    const modes = [
      'commonjs/node10',
      'esnext/node10',
      'node16',
      'node18',
      'node20',
      'nodenext',
      'esnext/bundler',
      'preserve',
    ];
    // Parsing the declarations of Node.js and JavaScript takes most of the time, and is the same in each mode.
    const isOurs = (name) => /\/typed\.|node_modules\/scheduled-db\//.test(name);
    const host = ts.createCompilerHost({});
    const parse = host.getSourceFile;
    const parsed = {};
    host.getSourceFile = (name, options) => {
      if (isOurs(name) || !parsed[name]) parsed[name] = parse(name, options);
      return parsed[name];
    };
    for (const mode of modes) {
      const [module, moduleResolution] = mode.split('/');
      const json = { module, moduleResolution, strict: true, target: 'es2021', lib: ['es2021'], types: ['node'] };
      const { options, errors } = ts.convertCompilerOptionsFromJson(
        { ...json, typeRoots: ['node_modules/@types'], ignoreDeprecations: '6.0' },
        project,
      );
      const program = ts.createProgram(files, options, host);
      const ours = program.getSourceFiles().filter(({ fileName }) => isOurs(fileName));
      const problems = [...errors, ...ours.flatMap((file) => ts.getPreEmitDiagnostics(program, file))];
      assert.equal(ts.formatDiagnostics(problems, host), '', mode);
    }
  });

  it('installs the same package from a git URL', async () => {
    // A new repository, so that uncommitted changes are tested too.
    const repository = directory('git');
    for (const file of ['.gitignore', 'LICENSE', 'package.json', 'package-lock.json', 'modules/sdks/typescript']) {
      cpSync(`${ROOT}/${file}`, `${repository}/${file}`, {
        recursive: true,
        filter: (path) => !path.endsWith('/target'),
      });
    }
    const commit = 'git init && git add . && git -c user.name=test -c user.email=test@example.com commit -m test';
    await run(repository, ['sh', '-c', commit], { GIT_CONFIG_GLOBAL: '/dev/null' });
    const user = directory('from-git');
    writeFileSync(`${user}/package.json`, '{}');
    await run(user, ['npm', 'install', ...QUIET, '--allow-git=root', `git+file://${repository}`]);
    await assertLoadsBothWays(user);

    const contents = (installed, prefix) => {
      const { name, version, main, types, typesVersions, exports } = JSON.parse(
        read(`${installed}/package.json`).replaceAll(prefix, ''),
      );
      const files = readdirSync(`${installed}/${prefix}target`, { recursive: true });
      return { name, version, main, types, typesVersions, exports, files };
    };
    assert.deepEqual(
      contents(`${user}/node_modules/scheduled-db`, 'modules/sdks/typescript/'),
      contents(`${project}/node_modules/scheduled-db`, ''),
    );
  });
}
