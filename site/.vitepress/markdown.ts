// Renders Markdown as the repository's host does, so that pages need no syntax that only the site understands.

import { dirname, join } from 'node:path/posix';
import { renderMermaidSVG } from 'beautiful-mermaid';
import type { MarkdownEnv, MarkdownOptions, MarkdownRenderer } from 'vitepress';
import { addLanguageTabs } from './language-tabs';
import { isFile, isPage, sitePath } from './pages';

/** Links to source files lead to `sourceUrl`. Without it, they lead to a copy, and those to directories become text. */
export function markdownOptions(sourceUrl: string | undefined): MarkdownOptions {
  return {
    html: false,
    linkify: false,
    attrs: { disable: true },
    anchor: { slugify },
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-default' },
    languageAlias: { caddyfile: 'nginx' },
    config(markdown) {
      resolveLinks(markdown, sourceUrl);
      drawDiagrams(markdown);
      addLanguageTabs(markdown);
      disableTemplates(markdown);
    },
  };
}

/** Returns GitHub's anchor for a heading, which released alerts link to. */
function slugify(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');
}

function resolveLinks(markdown: MarkdownRenderer, sourceUrl: string | undefined): void {
  markdown.core.ruler.push('repository-links', (state) => {
    const directory = dirname((state.env as Partial<MarkdownEnv>).relativePath ?? '');
    for (const token of state.tokens.flatMap((block) => block.children ?? [])) {
      const link = token.attrGet('href') ?? token.attrGet('src') ?? '';
      const [file = ''] = link.split('#');
      if (!file || URL.canParse(link)) continue;
      const target = join(directory, file);
      const anchor = link.slice(file.length);
      if (token.type === 'image') token.attrSet('src', `/${target}`);
      else if (isPage(target)) token.attrSet('href', `/${sitePath(target)}${anchor}`);
      else if (sourceUrl) token.attrSet('href', `${sourceUrl}/${target}${anchor}`);
      else if (isFile(target)) token.attrs = linkToCopy(file);
      else token.attrs = [['title', `${target} in the repository`]];
    }
  });
}

/** With a target, the generator doesn't take the file for a page. */
function linkToCopy(file: string): [string, string][] {
  return [
    ['href', file],
    ['target', '_blank'],
  ];
}

function drawDiagrams(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('diagrams', ({ tokens }) => {
    for (const token of tokens.filter(({ type, info }) => type === 'fence' && info === 'mermaid')) {
      // The import would load a font from another host.
      const svg = renderMermaidSVG(token.content, { muted: '#3c3c43' }).replace(/@import url\(.*?\);/g, '');
      const source = `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`;
      token.type = 'html_block';
      token.content = `<p class="diagram"><img src="${source}" alt="${markdown.utils.escapeHtml(token.content)}"></p>`;
    }
  });
}

/** Keeps Vue from evaluating text such as Helm's `{{ .Values }}`. */
function disableTemplates(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('no-templates', ({ tokens }) => {
    for (const token of tokens) {
      if (token.level === 0 && token.nesting === 1) token.attrSet('v-pre', '');
      if (token.type === 'td_open' || token.type === 'th_open') token.attrSet('v-pre', '');
    }
  });
}
