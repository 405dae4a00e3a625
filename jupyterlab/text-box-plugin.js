/** A JupyterLab plugin that puts long printed text into a box that scrolls. notebook.css sets the box's height. */

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */

const STDOUT = 'application/vnd.jupyter.stdout';
const SCROLL_KEYS = ['ArrowUp', 'ArrowDown', 'PageUp', 'PageDown', 'Home', 'End', ' '];

/**
 * @param {string} name the extension's name
 * @param {(name: string) => Promise<Lab>} getSharedModule loads one of JupyterLab's modules
 */
export async function createTextBoxPlugin(name, getSharedModule) {
  const { RenderMimeRegistry } = await getSharedModule('@jupyterlab/rendermime');
  return {
    id: `${name}:text-boxes`,
    description: 'Lets long printed text scroll, also with the keyboard, and keeps its newest lines in view.',
    autoStart: true,
    activate() {
      const { createRenderer } = RenderMimeRegistry.prototype;
      RenderMimeRegistry.prototype.createRenderer = function (/** @type {string} */ type) {
        const renderer = createRenderer.call(this, type);
        if (type === STDOUT || type === 'text/plain') makeBox(renderer, type === STDOUT);
        return renderer;
      };
    },
  };
}

/**
 * @param {Lab} renderer
 * @param {boolean} isStream whether the box shows its end, as a terminal does, until the reader scrolls up
 */
function makeBox(renderer, isStream) {
  /** @type {HTMLElement} */
  const box = renderer.node;
  box.classList.add('ql-text-box');
  let followsEnd = isStream;
  const overflows = () => box.scrollHeight > box.clientHeight + 1;

  const update = () => {
    if (!overflows()) return;
    // Safari does not let Tab reach a box only because it scrolls.
    box.tabIndex = 0;
    box.setAttribute('role', 'group');
    box.setAttribute('aria-label', 'Long output');
    if (followsEnd) box.scrollTop = box.scrollHeight;
  };
  new MutationObserver(update).observe(box, { childList: true, characterData: true, subtree: true });
  // A cell that is far from the window has no size until it comes into view.
  const sizes = new ResizeObserver(update);
  sizes.observe(box);
  renderer.disposed.connect(() => sizes.disconnect());

  box.addEventListener('scroll', () => {
    if (overflows()) followsEnd = isStream && box.scrollTop + box.clientHeight >= box.scrollHeight - 2;
  });
  // JupyterLab would take these keys to select another cell.
  box.addEventListener('keydown', (event) => {
    if (event.target === box && SCROLL_KEYS.includes(event.key) && overflows()) event.stopPropagation();
  });
}
