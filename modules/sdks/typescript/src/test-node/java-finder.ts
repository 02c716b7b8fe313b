import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { ScheduledDbError } from '../errors/errors.js';

const VERSION = 25;

/** The directories that installers put JDKs in. Relative ones are in the user's home. */
const PARENTS = [
  '.jdks',
  '.sdkman/candidates/java',
  '.asdf/installs/java',
  '.local/share/mise/installs/java',
  '.gradle/jdks',
  'Library/Java/JavaVirtualMachines',
  '/Library/Java/JavaVirtualMachines',
  '/opt/homebrew/opt',
  '/usr/local/opt',
  '/usr/lib/jvm',
  '/opt/java',
  '/opt',
];
const WINDOWS_VENDORS = ['Eclipse Adoptium', 'Java', 'Microsoft', 'Amazon Corretto', 'Zulu', 'BellSoft'];

/** The locations of the Java home in an installation. */
const LAYOUTS = ['', 'Contents/Home', 'libexec/openjdk.jdk/Contents/Home'];

/** Returns a `java` executable that can run the portable jar. The JUnit extension searches the same places. */
export function findJava(env: Record<string, string | undefined> = process.env, userHome = homedir()): string {
  const configured = env.JAVA25_HOME;
  const named = Object.keys(env)
    .filter((name) => name.startsWith('JAVA_HOME'))
    .sort()
    .map((name) => env[name] ?? '');
  const onPath = (env.PATH ?? '').split(delimiter).map((bin) => dirname(bin));
  const parents = [
    ...PARENTS.map((each) => resolve(userHome, each)),
    ...WINDOWS_VENDORS.map((each) => join(env.ProgramFiles ?? 'C:/Program Files', each)),
  ];
  const java = (configured ? [configured] : [...named, ...onPath, ...parents.flatMap(children)])
    .flatMap((each) => LAYOUTS.map((layout) => join(each, layout)))
    .filter(isRecent)
    .flatMap((home) => [join(home, 'bin/java'), join(home, 'bin/java.exe')])
    .find((file) => existsSync(file));
  if (!java) {
    throw new ScheduledDbError(
      configured
        ? `JAVA25_HOME is "${configured}"; expected the directory of a JDK ${VERSION} or later`
        : `The test node needs a JDK ${VERSION} or later, but none was found; install one, or set JAVA25_HOME to its directory`,
    );
  }
  return java;
}

function children(directory: string): string[] {
  try {
    return readdirSync(directory).map((name) => join(directory, name));
  } catch {
    return [];
  }
}

function isRecent(home: string): boolean {
  try {
    const release = readFileSync(join(home, 'release'), 'utf8');
    // An installed image of Scheduled-DB looks like a JDK, but its modules would replace the jar's classes.
    return Number(/^JAVA_VERSION="(\d+)/m.exec(release)?.[1]) >= VERSION && !release.includes('io.scheduleddb');
  } catch {
    return false;
  }
}
