// Derives the sidebar and llms.txt from the manual's index, in which each section is a list of links.

import { dirname, join } from 'node:path/posix';
import type { DefaultTheme } from 'vitepress';
import { isPage, read, sitePath, titleOf } from './pages';

interface Entry {
  text: string;
  page: string;
  description: string | undefined;
  subpages: string[];
}

interface Section {
  title: string;
  entries: Entry[];
}

/** Reads the sections. An entry's subpages are its further links and, for a README, the other pages in its directory. */
export function readContents(files: string[]): Section[] {
  const [, ...sections] = read('docs/README.md').split(/^## /m);
  return sections.map((section) => ({
    title: section.slice(0, section.indexOf('\n')),
    entries: (section.replace(/\n +/g, ' ').match(/^- .*/gm) ?? []).map((line) => parseEntry(line, files)),
  }));
}

function parseEntry(line: string, files: string[]): Entry {
  const text = /\[(.*?)]/.exec(line)?.[1]?.replaceAll('`', '');
  const [page, ...linked] = [...line.matchAll(/]\(([^)#]+)/g)].map(([, link = '']) => join('docs', link));
  if (!text || !page) throw new Error(`docs/README.md has the entry "${line}"; expected a link to a page`);
  const nested = page.endsWith('/README.md') ? files.filter((file) => file.startsWith(`${dirname(page)}/`)) : [];
  const subpages = [...new Set([...linked, ...nested.sort()])].filter((file) => isPage(file) && file !== page);
  return { text, page, description: /\): ([^[]*)$/.exec(line)?.[1], subpages };
}

export function sidebar(sections: Section[]): DefaultTheme.SidebarItem[] {
  const item = (page: string, text = titleOf(page)) => ({ text, link: `/${sitePath(page)}` });
  return sections.map(({ title, entries }, index) => ({
    text: title,
    collapsed: index > 0,
    items: entries.map(({ text, page, subpages }) => ({
      ...item(page, text),
      ...(subpages.length > 0 && { collapsed: subpages.length > 3, items: subpages.map((each) => item(each)) }),
    })),
  }));
}

/** Returns an index of the Markdown pages for language models. `siteUrl` ends with a slash. */
export function llmsText(sections: Section[], summary: string, siteUrl: string): string {
  const item = (page: string, text = titleOf(page)) => `- [${text}](${siteUrl}${page})`;
  const lines = sections.flatMap(({ title, entries }) => [
    `\n## ${title}\n`,
    ...entries.flatMap(({ text, page, description, subpages }) => [
      item(page, text) + (description ? `: ${description}` : ''),
      ...subpages.map((each) => item(each)),
    ]),
  ]);
  return `# Scheduled-DB\n\n> ${summary}\n${lines.join('\n')}\n`;
}
