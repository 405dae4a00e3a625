/** Steps through a diagram of the reading edition. The first move draws the plot over its static picture. */
import type Plotly from 'plotly.js-basic-dist-min';
import { describeStep, type Step, showStep } from '../../../export/src/live-figure.js';

interface Specification {
  readonly data: readonly object[];
  readonly layout: {
    readonly width: number;
    readonly sliders: readonly [{ readonly steps: readonly Step[] }];
    /** `still` has the layout without plotly's own slider. */
    readonly meta: { readonly still: object };
  };
}

type Description = ReturnType<typeof describeStep>;

/** Shows a step, and returns its description. */
type ShowStep = (index: number) => Description;

export function enableStepSliders(plotlyAddress: string): void {
  const plots = new WeakMap<Element, Promise<ShowStep>>();
  document.addEventListener('input', async ({ target: slider }) => {
    if (!(slider instanceof HTMLInputElement) || slider.dataset.plot === undefined) return;
    const figure = slider.closest('figure') as HTMLElement;
    const output = figure.querySelector('output') as HTMLElement;
    const describe = ({ text, valueText = text }: { text: string; valueText?: string }): void => {
      output.textContent = text;
      slider.setAttribute('aria-valuetext', valueText);
    };
    try {
      const plot = plots.get(figure) ?? drawPlot(figure, slider.dataset.plot, plotlyAddress);
      plots.set(figure, plot);
      if (output.textContent === '') describe({ text: 'Loading…' });
      describe((await plot)(slider.valueAsNumber));
    } catch {
      plots.delete(figure);
      describe({ text: 'The diagram could not be loaded. Check your connection, and reload the page.' });
    }
  });
}

async function drawPlot(figure: HTMLElement, address: string, plotlyAddress: string): Promise<ShowStep> {
  const [{ default: plotly }, { data, layout }] = await Promise.all([
    import(/* @vite-ignore */ plotlyAddress) as Promise<{ default: typeof Plotly }>,
    fetch(address).then((response) => response.json() as Promise<Specification>),
  ]);
  const picture = figure.querySelector('img') as HTMLImageElement;
  // The picture's alternative text still describes it.
  const plot = Object.assign(document.createElement('div'), { className: 'live-plot', ariaHidden: 'true' });
  picture.after(plot);
  await plotly.react(plot, {
    data,
    layout: { ...layout, ...layout.meta.still },
    config: { staticPlot: true },
  });
  new ResizeObserver(() => {
    plot.style.left = `${picture.offsetLeft}px`;
    plot.style.transform = `scale(${picture.getBoundingClientRect().width / layout.width})`;
  }).observe(picture.parentElement as HTMLElement);

  const [{ steps }] = layout.sliders;
  return (index) => {
    void showStep(plotly, plot, steps[index] as Step);
    return describeStep(steps, index);
  };
}
