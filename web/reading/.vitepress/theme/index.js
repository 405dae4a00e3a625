import { withBase } from 'vitepress';
// The theme's own copy of Inter comes without the font's licence.
import DefaultTheme from 'vitepress/theme-without-fonts';
import { enableStepSliders } from '../../../src/site/step-sliders.ts';
import '@fontsource-variable/inter/wght.css';
import '@fontsource-variable/inter/wght-italic.css';
import './content.css';
import './front-page.css';

export default {
  extends: DefaultTheme,
  enhanceApp({ router }) {
    if (import.meta.env.SSR) return;
    enableStepSliders(withBase('/extensions/quorumlab-lite/static/plotly.js'));
    // A page's content and widgets are only in its HTML file, so the browser loads every page itself.
    router.onAfterRouteChange = () => {
      router.onBeforePageLoad = () => false;
      router.onBeforeRouteChange = (href) => {
        location.assign(href);
        return false;
      };
    };
  },
};
