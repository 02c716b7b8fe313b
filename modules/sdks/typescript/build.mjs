// Builds the package in target/package. npm also runs this on any system that installs the SDK from a git URL.
//
// `import` and `require` load the same CommonJS code. With a copy for each, workers wouldn't share their record of running
// handlers. Bundlers use the ES modules in esm/ for both, through the condition "module" or "workerd".
import { execFileSync } from 'node:child_process';
import { copyFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const OUTPUT = 'target/package';
const require = createRequire(import.meta.url);
const tsc = join(dirname(require.resolve('typescript/package.json')), 'bin/tsc');

function compile(directory, type, options) {
  const command = [tsc, '--project', 'tsconfig.package.json', '--outDir', directory, ...options.split(' ')];
  execFileSync(process.execPath, command, { stdio: 'inherit' });
  writeFileSync(`${directory}/package.json`, `${JSON.stringify({ type, sideEffects: false })}\n`);
}

process.chdir(dirname(fileURLToPath(import.meta.url)));
rmSync(OUTPUT, { recursive: true, force: true });
compile(OUTPUT, 'commonjs', '--module commonjs --moduleResolution bundler --verbatimModuleSyntax false');
compile(`${OUTPUT}/esm`, 'module', '--noCheck --declaration false');
for (const entry of ['index', 'testing']) {
  const names = Object.keys(require(`./${OUTPUT}/${entry}.js`)).join(', ');
  writeFileSync(`${OUTPUT}/${entry}.mjs`, `export { ${names} } from './${entry}.js';\n`);
  writeFileSync(`${OUTPUT}/${entry}.d.mts`, `export * from './${entry}.js';\n`);
  writeFileSync(`${OUTPUT}/esm/${entry}.d.ts`, `export * from '../${entry}.js';\n`);
}
copyFileSync('../../../LICENSE', `${OUTPUT}/LICENSE`);
