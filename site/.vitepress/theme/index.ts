import { inBrowser, type Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import { useLanguageChoice } from './language-choice';
import './colors.css';
import './style.css';
import './tabs.css';

export default {
  extends: DefaultTheme,
  setup() {
    if (inBrowser) useLanguageChoice();
  },
} satisfies Theme;
