import type { DefaultTheme } from 'vitepress';

/** Design notes, the changelog and pages that only point to another would displace the manual's search results. */
const UNSEARCHED =
  /^(modules\/|jlink\/|CHANGELOG|docs\/(index|disk|integrity|metrics|typescript|reference\/typescript-replay)\.md)/;

// The functions in `miniSearch` reach the browser as source text, so they can't refer to anything outside themselves.
export const searchOptions: DefaultTheme.LocalSearchOptions = {
  detailedView: true,
  miniSearch: {
    options: {
      tokenize: (text) => text.split(/[^\p{L}\p{N}_]+/u),
      // A name such as work_timeout is found both as a whole and by its words.
      processTerm: (term) => [...new Set([term.toLowerCase(), ...term.toLowerCase().split('_')])].filter(Boolean),
    },
    searchOptions: {
      combineWith: 'AND',
      processTerm: (term) => !/^(a|an|can|do|does|how|i|is|my|the|to|what)?$/i.test(term) && term.toLowerCase(),
      // Only words tolerate a typo: 507 must not find 503.
      fuzzy: (term) => (/^[a-z]{5,}$/.test(term) ? 1 : false),
    },
  },
  // Highlighting is slow, and the index needs only the text.
  _render: (text, env, markdown) =>
    UNSEARCHED.test(env.relativePath) ? '' : markdown.render(text.replace(/^( *```)\w.*/gm, '$1text'), env),
};
