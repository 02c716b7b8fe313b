// Derives the sidebar and llms.txt from the manual's index, whose sections and groups are lists of links.

import { dirname, join } from 'node:path/posix';
import type { DefaultTheme } from 'vitepress';
import { isPage, read, sitePath, titleOf } from './pages';

interface Entry {
  text: string;
  page: string;
  description: string | undefined;
  subpages: string[];
}

interface Group {
  title: string;
  entries: Entry[];
}

/** Its own entries come before those of its groups. */
export interface Section extends Group {
  groups: Group[];
}

/**
 * Reads the sections that have lists. An entry's subpages are its further links and, for a README, the other pages in
 * its directory.
 */
export function readContents(files: string[]): Section[] {
  const [, ...sections] = read('docs/README.md').split(/^## /m);
  return sections.map((section) => parseSection(section, files)).filter((section) => entriesOf(section).length > 0);
}

function parseSection(text: string, files: string[]): Section {
  const [own = '', ...groups] = text.split(/^### /m);
  return { ...parseGroup(own, files), groups: groups.map((group) => parseGroup(group, files)) };
}

function parseGroup(text: string, files: string[]): Group {
  return {
    title: text.slice(0, text.indexOf('\n')),
    entries: (text.replace(/\n +/g, ' ').match(/^- .*/gm) ?? []).map((line) => parseEntry(line, files)),
  };
}

function parseEntry(line: string, files: string[]): Entry {
  const text = /\[(.*?)]/.exec(line)?.[1]?.replaceAll('`', '');
  const [page, ...linked] = [...line.matchAll(/]\(([^)#]+)/g)].map(([, link = '']) => join('docs', link));
  if (!text || !page) throw new Error(`docs/README.md has the entry "${line}"; expected a link to a page`);
  const nested = page.endsWith('/README.md') ? files.filter((file) => file.startsWith(`${dirname(page)}/`)) : [];
  const subpages = [...new Set([...linked, ...nested.sort()])].filter((file) => isPage(file) && file !== page);
  return { text, page, description: /\): ([^[]*)$/.exec(line)?.[1], subpages };
}

const entriesOf = (section: Section) => [section, ...section.groups].flatMap(({ entries }) => entries);

export const pagesOf = (section: Section) => entriesOf(section).flatMap(({ page, subpages }) => [page, ...subpages]);

/** Only the first section, which is the path for new users, is open. */
export function sidebar(sections: Section[]): DefaultTheme.SidebarItem[] {
  return sections.map(({ title, entries, groups }, index) => {
    const folding = index > 0 && { collapsed: true };
    const nested = groups.map((group) => ({ text: group.title, ...folding, items: group.entries.map(sidebarItem) }));
    return { text: title, ...folding, items: [...entries.map(sidebarItem), ...nested] };
  });
}

function sidebarItem({ text, page, subpages }: Entry): DefaultTheme.SidebarItem {
  const item = (file: string, label = titleOf(file)) => ({ text: label, link: `/${sitePath(file)}` });
  return {
    ...item(page, text),
    ...(subpages.length > 0 && { collapsed: true, items: subpages.map((each) => item(each)) }),
  };
}

/** Returns an index of the Markdown pages for language models. `siteUrl` ends with a slash. */
export function llmsText(sections: Section[], summary: string, siteUrl: string): string {
  const item = (page: string, text = titleOf(page)) => `- [${text}](${siteUrl}${page})`;
  const lines = sections.flatMap((section) => [
    `\n## ${section.title}\n`,
    ...entriesOf(section).flatMap(({ text, page, description, subpages }) => [
      item(page, text) + (description ? `: ${description}` : ''),
      ...subpages.map((each) => item(each)),
    ]),
  ]);
  return `# Scheduled-DB\n\n> ${summary}\n${lines.join('\n')}\n`;
}
