/*
 * The host's half of the serialization format; the guest's half is guest/serialize.ts. Everything from the guest is
 * treated as data. A value that is not plain data becomes a placeholder that the engines reject with the same error as
 * in a notebook.
 */

type Call = (...args: unknown[]) => unknown;
type Encoded = null | boolean | number | string | readonly Encoded[] | { readonly [key: string]: Encoded };

export class HostSerializer {
  /** The number of guest functions seen so far. */
  functions = 0;
  /** Host functions that the guest may call. */
  private readonly hostFunctions: Call[] = [];
  /** The guest's id for each proxy of a guest function. */
  private readonly guestIds = new WeakMap<Call, number>();
  private readonly cacheIds = new WeakMap<object, number>();
  private cacheSize = 0;
  private readonly callGuest: (id: number, args: readonly unknown[]) => unknown;

  constructor(callGuest: (id: number, args: readonly unknown[]) => unknown) {
    this.callGuest = callGuest;
  }

  serialize(args: readonly unknown[]): string {
    return JSON.stringify(args.map((one) => this.encodeCached(one)));
  }

  deserialize(text: string): unknown {
    return this.decode(JSON.parse(text) as Encoded);
  }

  /** Calls a host function for the guest, and returns the serialized result. */
  callHost(id: number, args: string): string {
    try {
      const fn = this.hostFunctions[id] as Call;
      return JSON.stringify({ value: this.encode(fn(...(this.deserialize(args) as unknown[]))) });
    } catch (error) {
      return JSON.stringify({ error: String((error as Error)?.message).slice(0, 500) });
    }
  }

  /** Sends a frozen value, such as a system, only once, and refers to it by id afterwards. */
  private encodeCached(value: unknown): Encoded {
    if (typeof value !== 'object' || value === null || !Object.isFrozen(value)) return this.encode(value);
    const known = this.cacheIds.get(value);
    if (known !== undefined) return { $: 'kept', id: known };
    this.cacheIds.set(value, this.cacheSize);
    return { $: 'kept', id: this.cacheSize++, of: this.encode(value) };
  }

  private encode(value: unknown): Encoded {
    if (typeof value === 'function') {
      const own = this.guestIds.get(value as Call);
      if (own !== undefined) return { $: 'function', id: own };
      const known = this.hostFunctions.indexOf(value as Call);
      return { $: 'outside', id: known < 0 ? this.hostFunctions.push(value as Call) - 1 : known };
    }
    if (value === undefined) return { $: 'undefined' };
    if (typeof value === 'number' && !Number.isFinite(value)) return { $: String(value) };
    if (Object.is(value, -0)) return { $: '-0' };
    if (typeof value !== 'object' || value === null) return value as Encoded;
    if (Array.isArray(value)) return value.map((part) => this.encode(part));
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, this.encode(part)]));
  }

  private decode(encoded: Encoded): unknown {
    if (typeof encoded !== 'object' || encoded === null) return encoded;
    if (Array.isArray(encoded)) return encoded.map((part) => this.decode(part));
    const record = encoded as { readonly [key: string]: Encoded };
    if (!Object.hasOwn(record, '$')) return this.decodeRecord(record);
    switch (record.$) {
      case 'undefined':
        return undefined;
      case 'symbol':
        return Symbol('of the answer');
      case 'bigint':
        return BigInt(String(record.text));
      case 'promise':
        // Never settles, because the guest's job queue is not run.
        return new Promise(() => {});
      case 'deep':
        return createCycle();
      case 'hidden':
        return { [Symbol('hidden')]: 0 };
      case 'class':
        return createInstance(String(record.name));
      case 'object':
        return this.decodeRecord(record.of as { readonly [key: string]: Encoded });
      case 'function':
        return this.createProxy(Number(record.id));
      case 'outside':
        return this.hostFunctions[Number(record.id)];
      default:
        // NaN, the infinities and −0.
        return Number(record.$);
    }
  }

  /** Object.fromEntries makes `__proto__` an own property, which prevents prototype pollution. */
  private decodeRecord(record: { readonly [key: string]: Encoded }): unknown {
    return Object.fromEntries(Object.entries(record).map(([key, part]) => [key, this.decode(part)]));
  }

  private createProxy(id: number): Call {
    const fn = (...args: unknown[]): unknown => this.callGuest(id, args);
    this.guestIds.set(fn, id);
    this.functions = Math.max(this.functions, id + 1);
    return fn;
  }
}

const createInstance = (name: string): object => new (({ [name]: class {} })[name] as new () => object)();

/** A cyclic value stands in for one that is nested too deeply. */
function createCycle(): unknown {
  const cycle: { self?: unknown } = {};
  cycle.self = cycle;
  return cycle;
}

/**
 * Applies the guest's mutations to the original arguments, so that the engines still detect a handler that mutates its
 * state.
 */
export function writeBack(args: readonly unknown[], now: readonly unknown[]): void {
  for (const [i, one] of args.entries()) {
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
