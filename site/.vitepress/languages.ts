// The languages of the examples. This file is used by both the generator and the browser.

/** The tabs in their order, by the language of the code block. */
export const LANGUAGES = new Map([
  ['python', 'Python'],
  ['ts', 'TypeScript'],
  ['java', 'Java'],
]);

/** The key of the reader's choice in local storage. */
export const STORAGE_KEY = 'scheduled-db-language';

/** Applies the choice before the page is drawn. Otherwise, text would move after the jump to an anchor. */
export const RESTORE_SCRIPT = `{
  const known = ${JSON.stringify([...LANGUAGES.keys()])};
  let stored;
  try { stored = localStorage.getItem('${STORAGE_KEY}'); } catch {}
  document.documentElement.dataset.language = known.includes(stored) ? stored : known[0];
}`;
