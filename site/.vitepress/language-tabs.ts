// Turns adjacent code blocks that show one example in several languages into tabs. theme/language-choice.ts switches them.

import type { MarkdownRenderer } from 'vitepress';
import { LANGUAGES } from './languages';

type Token = ReturnType<MarkdownRenderer['parse']>[number];

const ORDER = [...LANGUAGES.keys()];
const rank = (token: Token | undefined) => (token?.type === 'fence' ? ORDER.indexOf(token.info) : -1);

export function addLanguageTabs(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push('language-tabs', (state) => {
    const html = (content: string) => Object.assign(new state.Token('html_block', '', 0), { content });
    state.tokens = group(state.tokens).flatMap((blocks, index) =>
      blocks.length === 1 ? blocks : tabs(blocks, `example-${index}`, html),
    );
  });
}

/** Groups the code blocks whose languages follow each other in the order of the tabs. Any other token stays alone. */
function group(tokens: Token[]): Token[][] {
  const groups: Token[][] = [];
  for (const token of tokens) {
    const last = groups.at(-1) ?? [];
    const previous = rank(last.at(-1));
    if (previous >= 0 && rank(token) > previous) last.push(token);
    else groups.push([token]);
  }
  return groups;
}

function tabs(blocks: Token[], id: string, html: (content: string) => Token): Token[] {
  const missing = ORDER.filter((language) => !blocks.some(({ info }) => info === language));
  // An example that lacks the reader's language shows its first one.
  const shownFor = ({ info }: Token, index: number) => [info, ...(index === 0 ? missing : [])].join(' ');
  const buttons = blocks.map(
    (block, index) =>
      `<button type="button" role="tab" id="${id}-${block.info}-tab" aria-controls="${id}-${block.info}" ` +
      `value="${block.info}" data-shown-for="${shownFor(block, index)}">${LANGUAGES.get(block.info)}</button>`,
  );
  const panels = blocks.flatMap((block, index) => [
    html(
      `<div role="tabpanel" id="${id}-${block.info}" aria-labelledby="${id}-${block.info}-tab" ` +
        `data-shown-for="${shownFor(block, index)}">`,
    ),
    block,
    html('</div>'),
  ]);
  return [
    html(`<div class="example-tabs"><div role="tablist" aria-label="Language">${buttons.join('')}</div>`),
    ...panels,
    html('</div>'),
  ];
}
