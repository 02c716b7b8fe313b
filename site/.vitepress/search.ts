import type { DefaultTheme } from 'vitepress';
import { pagesOf, type Section } from './contents';
import { sitePath } from './pages';

/** Design notes, the changelog and the index would displace the manual's search results. */
const UNSEARCHED = /^(modules\/|jlink\/|CHANGELOG|docs\/index)/;

/** The factor on the scores of a page, by its section in the index. Most people who search want a guide. */
const WEIGHTS = new Map([
  ['Start here', 2],
  ['Advanced topics', 1.3],
  ['Operations', 1.2],
  ['Reference', 0.8],
]);
const UNLISTED_WEIGHT = 0.6;

// Except for `extractField`, the functions in `miniSearch` run in the browser. They reach it as source text, so they
// can't refer to anything outside themselves.
export function searchOptions(sections: Section[], base: string): DefaultTheme.LocalSearchOptions {
  const weights = weighPages(sections);
  const pageOf = (id: string) =>
    id.slice(base.length).replace(/(\.html)?#.*/, (_, html) => (html ? '.md' : 'index.md'));
  // A page of the manual that the index doesn't list only points to its new location.
  const isSearched = (page: string) => !UNSEARCHED.test(page) && (weights.has(page) || !page.startsWith('docs/'));
  const indexOptions = {
    fields: ['title', 'titles', 'text'],
    storeFields: ['title', 'titles', 'weight'],
    extractField: (section: Record<string, string>, field: string) =>
      field === 'weight' ? `${weights.get(pageOf(section.id ?? '')) ?? UNLISTED_WEIGHT}` : (section[field] ?? ''),
    tokenize: (text: string) => text.split(/[^\p{L}\p{N}_]+/u),
    processTerm: stems,
  };
  return {
    detailedView: true,
    miniSearch: {
      options: indexOptions,
      searchOptions: {
        // People describe a task in their own words, so a section can match without some of them.
        combineWith: 'OR',
        boost: { title: 3, titles: 1.5, text: 1 },
        boostDocument: (_id, _term, stored) => Number(stored?.weight),
        prefix: (term, index, terms) => term.length > 3 || index === terms.length - 1,
        // Only words tolerate a typo: 507 must not find 503.
        fuzzy: (term) => (/^[a-z]{5,}$/.test(term) ? 1 : false),
      },
    },
    // Highlighting is slow, and the index needs only the text.
    _render: (text, env, markdown) =>
      isSearched(env.relativePath) ? markdown.render(text.replace(/^( *```)\w.*/gm, '$1text'), env) : '',
  };
}

function weighPages(sections: Section[]): Map<string, number> {
  return new Map(
    sections.flatMap((section) => {
      const weight = WEIGHTS.get(section.title);
      if (!weight)
        throw new Error(`docs/README.md has the section "${section.title}"; expected ${[...WEIGHTS.keys()]}`);
      return pagesOf(section).map((page) => [sitePath(page), weight]);
    }),
  );
}

/**
 * Returns the terms under which a word is indexed and searched: none for a stop word, and otherwise its stem, so that
 * "retries" finds "retry". A name such as work_timeout is found both as a whole and by its words.
 */
function stems(word: string): string[] {
  const stopWords = `a an and are as at be by can do does for from get how i if in is it its me my of on or s t that the
    this to was what when with you your`.split(/\s+/);
  // Words that people search for, and the manual's terms for them.
  const synonyms = new Map([
    ['duplicate', 'unique'],
    ['later', 'delay'],
    ['urgent', 'priority'],
  ]);
  const stem = (term: string) =>
    term
      .replace(/(?<=^[a-z]{2,}[^su])s$/, '')
      .replace(/.+/, (singular) => synonyms.get(singular) ?? singular)
      .replace(/(?<=^[a-z]{3,})(ing|ed|ure)$/, '')
      .replace(/(?<=^[a-z]{3,})(ie|e|i|(?<![aeiou])y)$/, '')
      .replace(/(?<=^[a-z]{2,})([b-dglmnprt])\1$/, '$1');
  const name = word.toLowerCase();
  const words = name.split('_').filter((term) => term && !stopWords.includes(term));
  return [...(name.includes('_') ? [name] : []), ...words.map(stem)];
}
