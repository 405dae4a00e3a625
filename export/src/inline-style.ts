/**
 * An element's `style` property. Unlike linkedom's, it writes values in the canonical form that browsers use, on which
 * plotly and `clean-svg.ts` rely.
 */

/** Properties for which a bare zero is a length. */
const LENGTHS = /^(stroke-width|font-size)$/;
const SIGNIFICANT_DIGITS = 6;

function normalizeValue(property: string, value: string): string {
  // Plotly mangles quoted names when it exports, and `font-fallback.ts` needs no quotes.
  if (property === 'font-family') return value.replace(/['"]/g, '');
  if (value.includes('url(')) return value.replace(/['"]/g, '');
  if (LENGTHS.test(property) && value === '0') return '0px';
  return value
    .toLowerCase()
    .replace(/,\s*/g, ', ')
    .replace(/\d*\.\d+(e-?\d+)?/g, (number) =>
      String(Number(Number(number).toPrecision(SIGNIFICANT_DIGITS))),
    );
}

class InlineStyle {
  readonly #element: Element;
  #declarations = new Map<string, string>();
  /** The attribute that `#declarations` stands for. */
  #text = '';

  constructor(element: Element) {
    this.#element = element;
  }

  getPropertyValue(property: string): string {
    return this.#read().get(property) ?? '';
  }

  setProperty(property: string, value: unknown): void {
    const declarations = this.#read();
    const text = String(value ?? '').trim();
    // A browser ignores what plotly computes from a missing number, and a value that would add a declaration.
    if (/^(undefined|NaN)(px)?$/.test(text) || text.includes(';')) return;
    if (text !== '') declarations.set(property, normalizeValue(property, text));
    else if (!declarations.delete(property)) return;
    this.#text = [...declarations].map(([name, declared]) => `${name}: ${declared};`).join(' ');
    this.#element.setAttribute('style', this.#text);
  }

  removeProperty(property: string): void {
    this.setProperty(property, '');
  }

  #read(): Map<string, string> {
    const text = this.#element.getAttribute('style') ?? '';
    if (text !== this.#text) {
      const found = [...text.matchAll(/([\w-]+)\s*:\s*([^;]*[^;\s])/g)];
      this.#declarations = new Map(found.map(([, name = '', value = '']) => [name.toLowerCase(), value]));
      this.#text = text;
    }
    return this.#declarations;
  }
}

const toPropertyName = (key: string | symbol): string =>
  String(key).replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

// Any other member, such as `fontSize`, is a CSS property.
Object.setPrototypeOf(
  InlineStyle.prototype,
  new Proxy(
    {},
    {
      get: (_, key, style: InlineStyle) => style.getPropertyValue(toPropertyName(key)),
      set(_, key, value, style: InlineStyle) {
        style.setProperty(toPropertyName(key), value);
        return true;
      },
    },
  ),
);

const styles = new WeakMap<Element, InlineStyle>();

export function getInlineStyle(element: Element): InlineStyle {
  const style = styles.get(element) ?? new InlineStyle(element);
  styles.set(element, style);
  return style;
}
