import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { before, it } from 'node:test';
import { openSearch, TASKS } from './site-search.mjs';
import { directory, RELEASE, ROOT, read, run, staged, VERSION } from './support.mjs';

const ORIGIN = 'http://manual.example';
const captures = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);
const htmlPath = (link) => link.replace('README', 'index').replace('.md', '.html');
const list = (root, suffix) => readdirSync(root, { recursive: true }).filter((file) => file.endsWith(suffix));

export function siteTests() {
  const site = directory('site');
  before(async () => {
    await staged;
    await run(site, ['tar', '--strip-components=1', '-xf', `${RELEASE}/scheduled-db-${VERSION}-manual.tar.gz`]);
  });

  it('has a target for every link, anchor and image, and loads nothing from another host', () => {
    const pages = new Map(list(site, '.html').map((page) => [`/${page}`, read(`${site}/${page}`)]));
    const broken = [];
    for (const [page, html] of pages) {
      broken.push(...captures(html, /<(?:img|link|script)\b[^>]* (?:href|src)="(https?:[^"]*)"/g));
      for (const link of new Set(captures(html, /<(?:a|img|link|script)\b[^>]* (?:href|src)="([^"]*)"/g))) {
        const { origin, pathname, hash } = new URL(link, ORIGIN + page);
        if (origin !== ORIGIN) continue;
        const file = pathname.replace(/\/$/, '/index.html');
        const anchor = ` id="${decodeURIComponent(hash.slice(1))}"`;
        if (!(hash ? pages.get(file)?.includes(anchor) : existsSync(site + file))) broken.push(`${page}: ${link}`);
      }
    }
    assert.deepEqual(broken, []);
  });

  it('has every page at its path in the repository, also as Markdown', () => {
    for (const page of list(`${ROOT}/docs`, '.md')) {
      assert.ok(existsSync(`${site}/docs/${page}`) && existsSync(`${site}/docs/${htmlPath(page)}`), page);
    }
  });

  it('has the files that its pages link to', () => {
    for (const file of ['LICENSE', 'NOTICE']) assert.ok(existsSync(`${site}/${file}`), file);
  });

  it("lists the index's pages in the sidebar and in llms.txt", () => {
    const [sidebar] = captures(read(`${site}/index.html`), /id="VPSidebarNav"(.*?)<\/nav>/gs);
    const listed = captures(read(`${site}/docs/README.md`), /]\((\w[^)#]*)\.md\)/g);
    assert.ok(listed.includes('concepts'));
    for (const page of listed) {
      assert.ok(sidebar.includes(`href="/docs/${page}.html"`), `${page} is in no list of docs/README.md`);
      assert.ok(read(`${site}/llms.txt`).includes(`](/docs/${page}.md)`), page);
    }
  });

  it('finds the guide for a task among the first three search results', async () => {
    const search = await openSearch(site);
    const missed = Object.entries(TASKS)
      .map(([phrase, guide]) => ({ phrase, guide, results: search(phrase).slice(0, 3) }))
      .filter(({ guide, results }) => !results.some((link) => link.startsWith(`/docs/${guide}.html`)));
    assert.deepEqual(missed, []);
  });
}
