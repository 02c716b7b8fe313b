// The site of the manual. scripts/docs builds it, and describes the variables.

import { cpSync, writeFileSync } from 'node:fs';
import { defineConfig } from 'vitepress';
import { llmsText, readContents, sidebar } from './contents';
import { RESTORE_SCRIPT } from './languages';
import { markdownOptions } from './markdown';
import { findFiles, ROOT, read, stage } from './pages';
import { searchOptions } from './search';

const SUMMARY = 'A replicated scheduler and job queue for work that must start on time and must never be lost.';
/** The libraries whose code the site contains. */
const LIBRARIES = ['vitepress', 'vue', '@vueuse/core', 'minisearch', 'mark.js', 'focus-trap', 'tabbable'];
const LOGO = 'modules/web/src/main/resources/META-INF/ui/icon.svg';

const siteUrl = (process.env.DOCS_URL ?? '').replace(/\/?$/, '/');
const base = new URL(siteUrl, 'http://localhost').pathname;
const { version } = JSON.parse(read('package.json')) as { version: string };
const files = findFiles();
const contents = readContents(files);
stage(files, `${ROOT}/site/target/pages`);
cpSync(`${ROOT}/${LOGO}`, `${ROOT}/site/target/pages/public/icon.svg`);

export default defineConfig({
  title: 'Scheduled-DB',
  description: SUMMARY,
  base,
  srcDir: 'target/pages',
  srcExclude: ['public/**'],
  cacheDir: 'target/cache',
  outDir: '../target/site',
  head: [
    ['link', { rel: 'icon', type: 'image/svg+xml', href: `${base}icon.svg` }],
    ['script', {}, RESTORE_SCRIPT],
  ],
  metaChunk: true,
  ignoreDeadLinks: 'localhostLinks',
  markdown: markdownOptions(process.env.DOCS_SOURCE_URL),
  // The search index is one large file, which is loaded only for a search.
  vite: { build: { chunkSizeWarningLimit: 2000, reportCompressedSize: false } },
  themeConfig: {
    logo: { src: '/icon.svg', alt: '' },
    nav: [
      { text: 'Tutorial', link: '/docs/getting-started/tutorial' },
      { text: 'Find a task', link: '/docs/#find-a-task' },
      { text: 'All pages', link: '/docs/' },
      { text: version, link: '/CHANGELOG' },
    ],
    sidebar: sidebar(contents),
    outline: [2, 3],
    search: { provider: 'local', options: searchOptions(contents, base) },
  },
  buildEnd({ outDir }) {
    writeFileSync(`${outDir}/llms.txt`, llmsText(contents, SUMMARY, siteUrl));
    const licenses = LIBRARIES.map(
      (name) => `${name}\n\n${read(`site/node_modules/${name}/LICENSE${name === 'minisearch' ? '.txt' : ''}`)}`,
    );
    writeFileSync(`${outDir}/licenses.txt`, [read('LICENSE'), ...licenses].join('\n\n'));
  },
});
