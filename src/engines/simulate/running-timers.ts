/**
 * The timers that are running: for each timer's event the ticket of its entry in the queue; 0 where it is not running.
 * A timer that was restarted or stopped leaves its old entry in the queue, with a ticket that is no longer valid.
 */
export class Timers {
  private tickets = new Int32Array(64);
  private any = false;

  /** Stops all, before a new trial. */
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

  /** Whether the entry with that ticket is the valid one; if so, the timer fires and stops. */
  runsOut(timer: number, ticket: number): boolean {
    if (this.tickets[timer] !== ticket) return false;
    this.tickets[timer] = 0;
    return true;
  }

  /** Stops every timer that `of` is true for. */
  stop(of: (timer: number) => boolean): void {
    for (let timer = 0; timer < this.tickets.length; timer++) if (of(timer)) this.tickets[timer] = 0;
  }

  /** Gives the events of timers new numbers. */
  renumber(renumbered: (timer: number) => number): void {
    const running = [...this.tickets.entries()].filter(([, ticket]) => ticket !== 0);
    this.tickets.fill(0);
    for (const [timer, ticket] of running) this.set(renumbered(timer), ticket);
  }
}
