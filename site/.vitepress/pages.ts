// Selects the site's files. Each keeps its path in the repository, so relative links work in both places.

import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

const CODE_BLOCK = /^ *```.*?^ *```$/gms;
const COMMENT = /^ *<!--.*?-->\n?/gms;
const RELATIVE_LINK = /]\((?![a-z]+:)([^)#\s]+)[^)\s]*\)/g;

export const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
export const isPage = (path: string) => path.endsWith('.md') && !path.includes('/src/');
export const isFile = (path: string) => statSync(join(ROOT, path)).isFile();
export const titleOf = (page: string) => /^# (.*)/m.exec(read(page))?.[1]?.replaceAll('`', '') ?? page;

/** Returns a page's path in the site, where a README is its directory's index. */
export const sitePath = (page: string) => page.replace(/README\.md$/, 'index.md');

/** Returns the README, the manual, and all files that links lead to from there. */
export function findFiles(): string[] {
  const manual = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' }).filter(isPage);
  const files = new Set(['README.md', ...manual.sort().map((page) => join('docs', page))]);
  for (const file of files) {
    if (!isPage(file)) continue;
    for (const [, link = ''] of read(file).replace(CODE_BLOCK, '').matchAll(RELATIVE_LINK)) {
      const target = join(dirname(file), link);
      if (!existsSync(join(ROOT, target))) throw new Error(`${file} links to ${link}, which doesn't exist`);
      if (isFile(target)) files.add(target);
    }
  }
  return [...files];
}

/** Removes the comments for generators and tests, which would be shown as text. Those in code blocks stay. */
function withoutComments(page: string): string {
  return page.replace(new RegExp(`(${CODE_BLOCK.source})|${COMMENT.source}`, 'gms'), '$1');
}

/** Writes the generator's input. It publishes the originals in `public` unchanged, and llms.txt links to them. */
export function stage(files: string[], directory: string): void {
  for (const file of files) {
    cpSync(join(ROOT, file), join(directory, 'public', file));
    if (!isPage(file)) continue;
    mkdirSync(join(directory, dirname(file)), { recursive: true });
    writeFileSync(join(directory, sitePath(file)), withoutComments(read(file)));
  }
}
