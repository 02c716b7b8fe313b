import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const TIMEOUT_MS = 600_000;

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
export const read = (file) => readFileSync(file, 'utf8');
export const VERSION = JSON.parse(read(`${ROOT}/package.json`)).version;

const scratch = mkdtempSync(`${tmpdir()}/scheduled-db-installation-`);
export const cleanUp = () => rmSync(scratch, { recursive: true });
export const RELEASE = process.env.STAGED || `${scratch}/release`;
export const JAR = `${RELEASE}/scheduled-db-${VERSION}.jar`;
export const JAVA = `${process.env.JAVA_HOME}/bin/java`;
export const JAR_ARGUMENTS = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-jar', JAR];

/** The home of a JDK 17, if this machine has one. */
export const JDK_17 = (existsSync('/usr/lib/jvm') ? readdirSync('/usr/lib/jvm') : [])
  .map((name) => `/usr/lib/jvm/${name}`)
  .find(
    (home) =>
      existsSync(`${home}/bin/javac`) &&
      existsSync(`${home}/release`) &&
      read(`${home}/release`).includes('JAVA_VERSION="17'),
  );

const environment = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(SCHEDULED_DB|NODE_TEST)/.test(name)),
);

export const staged = process.env.STAGED
  ? Promise.resolve()
  : run(ROOT, ['scripts/release', '--no-build', RELEASE], { DPKG_DEB_COMPRESSOR_TYPE: 'none' });

/** Creates a directory outside the checkout. */
export function directory(name) {
  mkdirSync(`${scratch}/${name}`, { recursive: true });
  return `${scratch}/${name}`;
}

/** Copies one of the sample projects out of the checkout. */
export function newProject(name) {
  cpSync(fileURLToPath(new URL(name, import.meta.url)), directory(name), { recursive: true });
  return directory(name);
}

/** Runs a command, and returns its output. */
export async function run(cwd, [program, ...args], variables = {}) {
  const options = { cwd, env: { ...environment, NO_COLOR: '1', ...variables }, timeout: TIMEOUT_MS };
  const { stdout, stderr } = await promisify(execFile)(program, args, options).catch((error) => {
    throw new Error(error.message + error.stdout);
  });
  return stdout + stderr;
}

/** Starts a node that is stopped after the test, and waits until it has printed its URL as JSON. */
export async function startNode(test, cwd, [program, ...args], variables = {}) {
  const child = spawn(program, args, { cwd, env: { ...environment, ...variables }, timeout: TIMEOUT_MS });
  const closed = once(child, 'close');
  const stop = () => {
    child.kill();
    return closed;
  };
  test.after(stop);
  let log = '';
  const url = await new Promise((resolve, reject) => {
    closed.then(() => reject(new Error(`the node has exited:\n${log}`)), reject);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text) => {
        log += text;
        const match = /"url":"([^"]+)"/.exec(log);
        if (match) resolve(match[1]);
      });
    }
  });
  return { url, stop };
}
