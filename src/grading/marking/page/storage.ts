/** The page's part of `localStorage`, which a browser may refuse or fill up. */
export class CourseStorage {
  /** False once a value could not be stored. It then lasts only as long as the page. */
  isDurable = true;
  private readonly prefix: string;
  private readonly unstored = new Map<string, unknown>();

  /** @param formerCourse another name of the course, whose values it takes over */
  constructor(course: string, formerCourse = course) {
    const [prefix, former] = [course, formerCourse].map((name) => `quorumlab-marks-1 ${name} `) as [
      string,
      string,
    ];
    this.prefix = prefix;
    try {
      for (const [key, value] of prefix === former ? [] : Object.entries(localStorage)) {
        if (!key.startsWith(former)) continue;
        localStorage.setItem(prefix + key.slice(former.length), value);
        localStorage.removeItem(key);
      }
    } catch {
      this.isDurable = false;
    }
  }

  read<Value>(key: string): Value | undefined {
    if (this.unstored.has(key)) return this.unstored.get(key) as Value | undefined;
    try {
      return JSON.parse(localStorage.getItem(this.prefix + key) ?? 'null') ?? undefined;
    } catch {
      return undefined;
    }
  }

  /** @param value undefined removes the key */
  write(key: string, value: unknown): void {
    try {
      if (value === undefined) localStorage.removeItem(this.prefix + key);
      else localStorage.setItem(this.prefix + key, JSON.stringify(value));
      this.unstored.delete(key);
    } catch {
      this.isDurable = false;
      this.unstored.set(key, value);
    }
  }

  /** Calls `listener` with each key that another tab writes. */
  watch(listener: (key: string) => void): void {
    addEventListener('storage', ({ key }) => {
      if (key?.startsWith(this.prefix)) listener(key.slice(this.prefix.length));
    });
  }
}
