// Switches all examples to one language, and remembers it. The style sheet shows the panels of `data-language`.

import { onContentUpdated } from 'vitepress';
import { STORAGE_KEY } from '../languages';

const TAB = '.example-tabs [role="tab"]';

/** Must be called in a component's setup, in the browser. */
export function useLanguageChoice(): void {
  onContentUpdated(markSelectedTabs);
  document.addEventListener('click', ({ target }) => {
    if (isTab(target)) choose(target);
  });
  document.addEventListener('keydown', (event) => {
    const hasModifier = event.altKey || event.ctrlKey || event.metaKey;
    const next = isTab(event.target) && !hasModifier ? tabForKey(event.target, event.key) : undefined;
    if (!isTab(next)) return;
    event.preventDefault();
    next.focus();
    choose(next);
  });
}

function isTab(target: unknown): target is HTMLButtonElement {
  return target instanceof HTMLButtonElement && target.matches(TAB);
}

function tabForKey(tab: Element, key: string): Element | null | undefined {
  const first = tab.parentElement?.firstElementChild;
  const last = tab.parentElement?.lastElementChild;
  return {
    ArrowRight: tab.nextElementSibling ?? first,
    ArrowLeft: tab.previousElementSibling ?? last,
    Home: first,
    End: last,
  }[key];
}

function choose(tab: HTMLButtonElement): void {
  const { top } = tab.getBoundingClientRect();
  document.documentElement.dataset.language = tab.value;
  markSelectedTabs();
  // The examples above it have changed their heights too, which would move the tab away from the pointer.
  window.scrollBy(0, tab.getBoundingClientRect().top - top);
  try {
    localStorage.setItem(STORAGE_KEY, tab.value);
  } catch {
    // If the browser blocks storage, the choice lasts until the site is reloaded.
  }
}

function markSelectedTabs(): void {
  for (const tab of document.querySelectorAll<HTMLElement>(TAB)) {
    const isSelected = tab.matches(`[data-shown-for~="${document.documentElement.dataset.language}"]`);
    tab.setAttribute('aria-selected', `${isSelected}`);
    tab.tabIndex = isSelected ? 0 : -1;
  }
}
