// Builds the projects of the Python guides from their code blocks, with the package installed in three ways.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, writeFileSync } from 'node:fs';
import { before, it } from 'node:test';
import { directory, RELEASE, ROOT, read, run, staged, startNode, VERSION } from './support.mjs';

const TOOLS = process.env.PYTHON_TOOLS;
const PYTHON = `${TOOLS}/bin/python`;

/** Installs the package in a new virtual environment, and returns the variables that activate it. */
export async function install(name, source, [python, ...flags]) {
  const home = directory(`${name}-environment`);
  await run(home, [python, '-m', 'venv', '--without-pip', ...flags, '.']);
  await run(home, [PYTHON, '-m', 'pip', '--python', 'bin/python', 'install', '--no-index', '--no-cache-dir', source]);
  return { PATH: `${home}/bin:${TOOLS}/bin:${process.env.PATH}` };
}

/** Appends each block to the file that it names, runs the commands, and compares their output. */
async function follow(page, project, variables) {
  let printed = '';
  for (const [, language, text] of read(`${ROOT}/${page}`).matchAll(/^```(\w+)\n(.*?)^```/gms)) {
    if (language === 'python' || language === 'ini') {
      appendFileSync(`${project}/${/^# (\S+)\n/.exec(text)[1]}`, `\n${text}`);
    } else if (language === 'sh' && !text.startsWith('pip ')) {
      printed = await run(project, ['sh', '-c', `${text}wait $!`], variables);
    } else if (language === 'text') {
      assert.ok(printed.includes(text), printed);
    }
  }
}

export function pythonTests() {
  before(() => staged);

  it('does what its guides show', { skip: !TOOLS && 'not installed: the Python tools' }, async (test) => {
    const server = directory('python-node');
    await run(server, ['sh', '-c', 'tar -xf "$0"/scheduled-db-*-linux-*.tar.gz --strip-components=1', RELEASE]);
    const program = `${server}/bin/scheduled-db`;
    const { url } = await startNode(test, server, [program, 'dev', '--port', '0']);

    async function build(name, pages, source, python = [PYTHON, '--system-site-packages']) {
      const variables = { ...(await install(name, source, python)), SCHEDULED_DB_URL: url, SCHEDULED_DB: url };
      for (const page of pages) await follow(page, directory(name), variables);
      return (command, more) => run(directory(name), command.split(' '), { ...variables, ...more });
    }

    await test.test('in a FastAPI project, from the wheel', async () => {
      const inProject = await build(
        'fastapi',
        ['docs/sdks/python.md', 'docs/sdks/observing-handlers.md'],
        `${RELEASE}/scheduled_db-${VERSION}-py3-none-any.whl`,
      );
      assert.match(await inProject('python -m pytest'), /6 passed/);
      writeFileSync(`${directory('fastapi')}/wrong.py`, 'from jobs import invoice\ninvoice.enqueue("7", [])\n');
      await assert.rejects(inProject('python -m mypy --strict order.py wrong.py'), /wrong.py:2.*\nFound 1 error/);
    });

    await test.test('in a Django project, from the source archive', async () => {
      const inProject = await build(
        'django',
        ['docs/sdks/python-django.md'],
        `${RELEASE}/scheduled_db-${VERSION}.tar.gz`,
      );
      assert.match(await inProject('python -m pytest', { SCHEDULED_DB: program }), /2 passed/);
      assert.match(await inProject('python manage.py test'), /Ran 1 test/);
    });

    await test.test("in the project's README, from the clone", async () => {
      const page = read(`${ROOT}/README.md`);
      const variables = await install('hello', `${ROOT}/modules/sdks/python`, [PYTHON]);
      writeFileSync(`${directory('hello')}/hello.py`, /^```python\n(.*?)^```/ms.exec(page)[1]);
      const [, commands, shown] = /^# Python\n[^\n]*pip install[^\n]*\n(.*?)^```.*?^```text\n(.*?)^```/ms.exec(page);
      const shell = ['sh', '-c', `${commands}wait $!`];
      const printed = await run(directory('hello'), shell, { ...variables, SCHEDULED_DB_URL: url });
      assert.ok(printed.includes(shown), printed);
    });

    await test.test("from a git URL, with the system's Python and no other package", async () => {
      // A new repository, so that uncommitted changes are tested too.
      const repository = directory('python-git');
      for (const file of ['.gitignore', 'LICENSE', 'modules/sdks/python']) {
        cpSync(`${ROOT}/${file}`, `${repository}/${file}`, {
          recursive: true,
          filter: (path) => !path.endsWith('/target'),
        });
      }
      const commit = 'git init && git add . && git -c user.name=test -c user.email=test@example.com commit -m test';
      await run(repository, ['sh', '-c', commit], { GIT_CONFIG_GLOBAL: '/dev/null' });
      const source = `git+file://${repository}#subdirectory=modules/sdks/python`;
      const inProject = await build('readme', ['modules/sdks/python/README.md'], source, ['python3']);
      assert.equal(await inProject('python -c print(__import__("scheduled_db").__version__)'), `${VERSION}\n`);
    });
  });
}
