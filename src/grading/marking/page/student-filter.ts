/* Leads from a row of the class's table to that student's answers. */
import type { MarkForm } from './mark-form.js';

/** Makes the table's names work, and returns a function that shows only one student's cards or, for undefined, everybody's. */
export function watchStudentFilter(forms: readonly MarkForm[]): (row: HTMLElement | undefined) => void {
  const banner = document.querySelector('body > #answers') as HTMLElement;
  const [title, page] = [banner.querySelector('strong'), banner.querySelector('a')] as [
    HTMLElement,
    HTMLAnchorElement,
  ];
  const links = [...document.querySelectorAll<HTMLAnchorElement>('body > .class-table a[data-student]')];
  const groups = [...document.querySelectorAll<HTMLDetailsElement>('body > details.group')];
  let wereOpen: boolean[] | undefined;
  let current: HTMLElement | undefined;

  function show(link: HTMLElement | undefined): void {
    const { student, feedback = '' } = link?.dataset ?? {};
    current = link;
    wereOpen ??= groups.map(({ open }) => open);
    for (const { card, item } of forms)
      card.hidden = student !== undefined && !item.members.includes(student);
    for (const [i, group] of groups.entries()) {
      group.hidden = group.querySelector(':scope > .card:not([hidden])') === null;
      group.open = link !== undefined || wereOpen[i] === true;
    }
    if (link === undefined) wereOpen = undefined;
    document.body.classList.toggle('one-student', link !== undefined);
    banner.hidden = link === undefined;
    title.textContent = groups.every(({ hidden }) => hidden)
      ? `${student} has no answer to mark.`
      : `The answers of ${student}`;
    Object.assign(page, { href: feedback, hidden: feedback === '' });
  }

  for (const [i, link] of links.entries()) {
    link.addEventListener('click', (event) => {
      event.preventDefault();
      show(link);
      banner.focus();
      banner.scrollIntoView();
    });
    // The table is one stop for Tab, however large the class is.
    link.tabIndex = i === 0 ? 0 : -1;
    link.addEventListener('focus', () => {
      for (const other of links) other.tabIndex = other === link ? 0 : -1;
    });
    link.addEventListener('keydown', (event) => {
      const target = { ArrowDown: i + 1, ArrowUp: i - 1, Home: 0, End: links.length - 1 }[event.key];
      if (target === undefined) return;
      event.preventDefault();
      links[target]?.focus();
    });
  }
  banner.querySelector('button')?.addEventListener('click', () => {
    const link = current;
    show(undefined);
    link?.focus();
  });
  return show;
}
