/* The brief motion that shows a move. It only decorates a page that is already complete, so no click waits for it. */

/** In ms. */
const PULSE_DURATION = 250;

/** Animates an element, unless the reader has asked for reduced motion. */
export function animate(element: Element, frames: Keyframe[], timing: KeyframeAnimationOptions): void {
  if (!matchMedia('(prefers-reduced-motion: reduce)').matches) element.animate(frames, timing);
}

/** Enlarges an element for a moment, after `delay` ms. */
export function pulse(element: Element, scale: number, delay = 0): void {
  const frames = [1, scale, 1].map((factor) => ({ transform: `scale(${factor})` }));
  animate(element, frames, { duration: PULSE_DURATION, delay });
}
