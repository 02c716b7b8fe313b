// Keeps the addresses of a released site working. moved-pages.json maps each removed page or heading to its
// replacement. A heading needs no entry if the top of its page is the best replacement.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path/posix';
import type { HeadConfig } from 'vitepress';
import moved from '../moved-pages.json';
import { sitePath } from './pages';

const htmlPath = (page: string) => sitePath(page).replace(/\.md$/, '.html');

const REDIRECTS = Object.entries(moved).map(([old, replacement]) => {
  const [page, hash] = splitLink(old);
  const [target, targetHash] = splitLink(replacement);
  return { page, hash, target, link: relative(dirname(page), htmlPath(target)) + targetHash };
});

function splitLink(link: string): [page: string, hash: string] {
  const [page = ''] = link.split('#');
  return [page, link.slice(page.length)];
}

/** Returns the script for the removed headings of a page, given its path in the site. A server never sees an anchor. */
export function headingRedirects(path: string): HeadConfig[] {
  const links = linksByHash(path);
  const script = `{ const link = ${links}[location.hash]; if (link) location.replace(link); }`;
  return links === '{}' ? [] : [['script', { id: 'redirects' }, script]];
}

function linksByHash(path: string): string {
  const headings = REDIRECTS.filter(({ page, hash }) => hash && sitePath(page) === path);
  return JSON.stringify(Object.fromEntries(headings.map(({ hash, link }) => [hash, link])));
}

/** Writes a page that leads to the replacement of each removed one. */
export function writeRedirects(files: string[], outDir: string): void {
  for (const { page, hash, target, link } of REDIRECTS) {
    if (!files.includes(target)) throw new Error(`moved-pages.json leads to ${target}, which isn't in the site`);
    if (hash) continue;
    if (files.includes(page)) throw new Error(`moved-pages.json lists ${page}, which is still in the site`);
    mkdirSync(`${outDir}/${dirname(page)}`, { recursive: true });
    writeFileSync(`${outDir}/${page}`, `[This page has moved.](${relative(dirname(page), target)})\n`);
    writeFileSync(
      `${outDir}/${htmlPath(page)}`,
      `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>This page has moved</title>
<script id="redirects">
  location.replace(${linksByHash(sitePath(page))}[location.hash] ?? ${JSON.stringify(link)});
</script>
<a href="${link}">This page has moved.</a>
</html>
`,
    );
  }
}
