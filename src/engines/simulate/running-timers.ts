/**
 * Maps each timer event to the ticket of its queue entry, or to 0 if the timer is not running. A restarted or canceled
 * timer leaves a stale entry in the queue, which its ticket identifies.
 */
export class Timers {
  private tickets = new Int32Array(64);
  private any = false;

  /** Cancels all timers. */
  clear(): void {
    if (this.any) this.tickets.fill(0);
    this.any = false;
  }

  /** Sets a timer, or stops it with ticket 0. */
  set(timer: number, ticket: number): void {
    if (timer >= this.tickets.length) {
      const larger = new Int32Array(timer * 2);
      larger.set(this.tickets);
      this.tickets = larger;
    }
    this.tickets[timer] = ticket;
    this.any = true;
  }

  /** Fires the timer and returns true, unless the ticket is stale. */
  fire(timer: number, ticket: number): boolean {
    if (this.tickets[timer] !== ticket) return false;
    this.tickets[timer] = 0;
    return true;
  }

  /** Cancels every timer that matches. */
  stop(matches: (timer: number) => boolean): void {
    for (let timer = 0; timer < this.tickets.length; timer++) if (matches(timer)) this.tickets[timer] = 0;
  }

  /** Renumbers the timer events after the step cache was replaced. */
  renumber(renumbered: (timer: number) => number): void {
    const running = [...this.tickets.entries()].filter(([, ticket]) => ticket !== 0);
    this.tickets.fill(0);
    for (const [timer, ticket] of running) this.set(renumbered(timer), ticket);
  }
}
