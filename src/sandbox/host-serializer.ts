/*
 * Values that cross the boundary of a box, on the trusted side: `inside/told.ts` has the other one. What a box says is data, and
 * what is not data becomes something that the engines refuse in the words that they use for it in a notebook.
 */

type Call = (...given: unknown[]) => unknown;
type Told = null | boolean | number | string | readonly Told[] | { readonly [key: string]: Told };

export class HostSerializer {
  /** So many functions of the box are known here. */
  functions = 0;
  /** Functions of the outside that the box may call. */
  private readonly lent: Call[] = [];
  /** For the functions of the box, their numbers there. */
  private readonly numbers = new WeakMap<Call, number>();
  private readonly kept = new WeakMap<object, number>();
  private keeps = 0;
  private readonly ask: (id: number, given: readonly unknown[]) => unknown;

  /** @param ask calls a function of the box */
  constructor(ask: (id: number, given: readonly unknown[]) => unknown) {
    this.ask = ask;
  }

  toText(given: readonly unknown[]): string {
    return JSON.stringify(given.map((one) => this.keeping(one)));
  }

  fromText(text: string): unknown {
    return this.valueOf(JSON.parse(text) as Told);
  }

  /** Lets the box call a function that it was lent; resolves to a text for it. */
  callOutside(id: number, given: string): string {
    try {
      const called = this.lent[id] as Call;
      return JSON.stringify({ value: this.toldOf(called(...(this.fromText(given) as unknown[]))) });
    } catch (error) {
      return JSON.stringify({ error: String((error as Error)?.message).slice(0, 500) });
    }
  }

  /** What is frozen and comes again, as a system does, is sent once. */
  private keeping(value: unknown): Told {
    if (typeof value !== 'object' || value === null || !Object.isFrozen(value)) return this.toldOf(value);
    const known = this.kept.get(value);
    if (known !== undefined) return { $: 'kept', id: known };
    this.kept.set(value, this.keeps);
    return { $: 'kept', id: this.keeps++, of: this.toldOf(value) };
  }

  private toldOf(value: unknown): Told {
    if (typeof value === 'function') {
      const own = this.numbers.get(value as Call);
      if (own !== undefined) return { $: 'function', id: own };
      const known = this.lent.indexOf(value as Call);
      return { $: 'outside', id: known < 0 ? this.lent.push(value as Call) - 1 : known };
    }
    if (value === undefined) return { $: 'undefined' };
    if (typeof value === 'number' && !Number.isFinite(value)) return { $: String(value) };
    if (Object.is(value, -0)) return { $: '-0' };
    if (typeof value !== 'object' || value === null) return value as Told;
    if (Array.isArray(value)) return value.map((part) => this.toldOf(part));
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, this.toldOf(part)]));
  }

  private valueOf(told: Told): unknown {
    if (typeof told !== 'object' || told === null) return told;
    if (Array.isArray(told)) return told.map((part) => this.valueOf(part));
    const record = told as { readonly [key: string]: Told };
    if (!Object.hasOwn(record, '$')) return this.recordOf(record);
    switch (record.$) {
      case 'undefined':
        return undefined;
      case 'symbol':
        return Symbol('of the answer');
      case 'bigint':
        return BigInt(String(record.text));
      case 'promise':
        // For ever pending: nobody runs what it waits for.
        return new Promise(() => {});
      case 'deep':
        return endless();
      case 'hidden':
        return { [Symbol('hidden')]: 0 };
      case 'class':
        return instanceOf(String(record.name));
      case 'object':
        return this.recordOf(record.of as { readonly [key: string]: Told });
      case 'function':
        return this.functionWith(Number(record.id));
      case 'outside':
        return this.lent[Number(record.id)];
      default:
        // NaN, the infinities and −0.
        return Number(record.$);
    }
  }

  /** (Object.fromEntries makes an own property of `__proto__`, too.) */
  private recordOf(record: { readonly [key: string]: Told }): unknown {
    return Object.fromEntries(Object.entries(record).map(([key, part]) => [key, this.valueOf(part)]));
  }

  private functionWith(id: number): Call {
    const called = (...given: unknown[]): unknown => this.ask(id, given);
    this.numbers.set(called, id);
    this.functions = Math.max(this.functions, id + 1);
    return called;
  }
}

const instanceOf = (name: string): object => new (({ [name]: class {} })[name] as new () => object)();

/** Something as deep as a value that contains itself. */
function endless(): unknown {
  const circle: { self?: unknown } = {};
  circle.self = circle;
  return circle;
}

/**
 * Does to the arguments of a call what the box did to its copies of them: a handler that changes its state is to be found out as ever.
 */
export function writeBack(given: readonly unknown[], now: readonly unknown[]): void {
  for (const [i, one] of given.entries()) {
    if (typeof one !== 'object' || one === null || Object.isFrozen(one)) continue;
    const changed = now[i];
    for (const key of Object.keys(one)) delete (one as { [key: string]: unknown })[key];
    if (Array.isArray(one)) one.length = 0;
    if (typeof changed === 'object' && changed !== null) {
      for (const [key, value] of Object.entries(changed)) {
        Object.defineProperty(one, key, { value, enumerable: true, writable: true, configurable: true });
      }
    }
  }
}
