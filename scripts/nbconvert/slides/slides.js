/**
 * Globals defined by the libraries loaded before this script.
 * @typedef {{ currentSlide?: HTMLElement }} Shown
 * @typedef {{ on(event: string, heard: (shown: Shown) => void): void, initialize(options: object): void, getScale(): number }} Slides
 * @type {{ Reveal: Slides, renderMathInElement(element: Element, options: object): void }}
 */
const { Reveal, renderMathInElement } = /** @type {any} */ (globalThis);

// Browsers render MathML natively, so no fonts need to be embedded.
renderMathInElement(document.body, {
  delimiters: [
    { left: '$$', right: '$$', display: true },
    { left: '$', right: '$', display: false },
  ],
  output: 'mathml',
  throwOnError: false,
});

/** Space reserved for the pending messages of an interactive run, in pixels. */
const SPARE = 60;

/**
 * Shrinks the figures of a slide until it fits, keeping the text legible.
 * @param {HTMLElement | undefined} slide
 */
function shrink(slide) {
  if (!slide) return;
  const play = slide.querySelector('[data-prevent-swipe] > *');
  const fits = () =>
    play === null
      ? slide.scrollHeight <= slide.clientHeight
      : (play.getBoundingClientRect().bottom - slide.getBoundingClientRect().top) / Reveal.getScale() +
          SPARE <=
        slide.clientHeight;
  const sizes = play
    ? [1.6, 1.5, 1.4, 1.3, 1.2, 1.1, 1].map((size) => ({ play: size }))
    : [
        ...[600, 560, 520, 480, 440, 400].map((figure) => ({ figure: `${figure}px`, text: '28px' })),
        ...[370, 340, 310, 280, 250].map((figure) => ({ figure: `${figure}px`, text: '27px' })),
        ...[26, 25, 24].map((text) => ({ figure: '250px', text: `${text}px` })),
      ];
  for (const size of sizes) {
    for (const [name, value] of Object.entries(size)) slide.style.setProperty(`--${name}`, `${value}`);
    if (fits()) return;
  }
}

// Dragging inside a widget must not swipe to the next slide.
for (const play of document.querySelectorAll('[data-ql-saved], [data-ql-generals], [data-ql-sliders]')) {
  play.setAttribute('data-prevent-swipe', '');
}

Reveal.on('ready', ({ currentSlide }) => shrink(currentSlide));
Reveal.on('slidechanged', ({ currentSlide }) => shrink(currentSlide));
Reveal.initialize({
  width: 1280,
  height: 720,
  margin: 0,
  center: false,
  hash: true,
  slideNumber: 'c/t',
  transition: 'none',
  // Every arrow key steps through the slides in order.
  navigationMode: 'linear',
  controlsLayout: 'edges',
});
