// Turns adjacent code blocks that show one example in several languages into tabs.
// theme/language-choice.ts switches them.

import type { MarkdownRenderer } from 'vitepress';
import { LANGUAGES } from './languages';

type Token = ReturnType<MarkdownRenderer['parse']>[number];

const ORDER = [...LANGUAGES.keys()];
const rank = (token: Token | undefined) => (token?.type === 'fence' ? ORDER.indexOf(languageOf(token)) : -1);

/** A shell block belongs to a language if it begins with a comment that names it, such as `# Python`. */
function languageOf({ info, content }: Token): string {
  const named = info === 'sh' ? /^# (\w+)/.exec(content)?.[1] : undefined;
  return ORDER.find((language) => LANGUAGES.get(language) === named) ?? info;
}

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
  const missing = ORDER.filter((language) => !blocks.map(languageOf).includes(language));
  const examples = blocks.map((block, index) => {
    const language = languageOf(block);
    // An example that lacks the reader's language shows its first one.
    const shownFor = [language, ...(index === 0 ? missing : [])].join(' ');
    return { block, language, panel: `${id}-${language}`, shownFor };
  });
  const buttons = examples.map(
    ({ language, panel, shownFor }) =>
      `<button type="button" role="tab" id="${panel}-tab" aria-controls="${panel}" value="${language}" ` +
      `data-shown-for="${shownFor}">${LANGUAGES.get(language)}</button>`,
  );
  const panels = examples.flatMap(({ block, panel, shownFor }) => [
    html(`<div role="tabpanel" id="${panel}" aria-labelledby="${panel}-tab" data-shown-for="${shownFor}">`),
    block,
    html('</div>'),
  ]);
  return [
    html(`<div class="example-tabs"><div role="tablist" aria-label="Language">${buttons.join('')}</div>`),
    ...panels,
    html('</div>'),
  ];
}
