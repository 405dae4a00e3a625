/**
 * Wraps the source of a widget module so that errors in loading or rendering appear in the widget's place. The front
 * end would otherwise report them only in the browser console.
 */
export function withErrorBoundary(esm: string): string {
  return `const text = ${JSON.stringify(esm)};
const showError = (el, error) => {
  el.style.cssText = 'white-space: pre-wrap; color: var(--jp-error-color1, firebrick)';
  el.textContent = "This widget's module failed in the page: " + error;
};
export default async () => {
  const url = URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
  try {
    const loaded = (await import(url)).default;
    const { initialize, render } = typeof loaded === 'function' ? await loaded() : loaded;
    return {
      initialize,
      async render(given) {
        try {
          return await render(given);
        } catch (error) {
          showError(given.el, error);
          console.error(error);
        }
      },
    };
  } catch (error) {
    console.error(error);
    return { render: ({ el }) => showError(el, error) };
  } finally {
    URL.revokeObjectURL(url);
  }
};
`;
}
