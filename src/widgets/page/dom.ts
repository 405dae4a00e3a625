/** An HTML element with a class and a text, which stays text whatever is in it. */
export function html<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  name = '',
  text = '',
): HTMLElementTagNameMap[Tag] {
  const made = document.createElement(tag);
  if (name) made.className = name;
  if (text) made.textContent = text;
  return made;
}

/** An SVG element. */
export function svg<Tag extends keyof SVGElementTagNameMap>(tag: Tag, name = ''): SVGElementTagNameMap[Tag] {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  if (name) made.setAttribute('class', name);
  return made;
}

/** Writes only what is new: the browser then has nothing to do for the rest. */
export function put(element: Element, attributes: Readonly<Record<string, string | number>>): void {
  for (const [name, value] of Object.entries(attributes)) {
    if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
  }
}

export function say(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

/** Elements that stay from move to move, by key. */
export class Kept<Part extends { readonly root: Element }> {
  readonly #known = new Map<string, Part>();
  readonly #make: (key: string) => Part;

  constructor(make: (key: string) => Part) {
    this.#make = make;
  }

  /** Those of `keys`, made where they are new; all others are taken from the page. */
  only(keys: readonly string[]): Part[] {
    const wanted = new Set(keys);
    for (const [key, { root }] of this.#known) {
      if (wanted.has(key)) continue;
      root.remove();
      this.#known.delete(key);
    }
    return keys.map((key) => {
      const part = this.#known.get(key) ?? this.#make(key);
      this.#known.set(key, part);
      return part;
    });
  }
}
