import type { Cell, Table } from './raw-table.js';

export interface ParsedNumber {
  readonly value: number;
  /** How far rounding may have moved it: half a unit of its last digit. */
  readonly tolerance: number;
}

const buildPattern = (decimal: string, group: string): RegExp =>
  new RegExp(
    `^([+−-]?)(?=[${decimal}]?\\d)(\\d*|[1-9]\\d{0,2}(?:[${group}]\\d{2})*(?:[${group}'’\\s]\\d{3})+)` +
      `(?:[${decimal}](\\d*))?(?:e([+-]?\\d+))?\\s*(%?)$`,
    'i',
  );

const PATTERNS = { '.': buildPattern('.', ','), ',': buildPattern(',', '.') };

/** Parses a number as spreadsheets write it: `0.25`, `25 %`, `2.5E-01`, `10,000`. Returns undefined for anything else. */
export function parseNumber(cell: Cell, decimalMark: Table['decimalMark']): ParsedNumber | undefined {
  const match = PATTERNS[typeof cell === 'number' ? '.' : decimalMark].exec(String(cell).trim());
  if (match === null) return undefined;
  const [, sign, integer = '', fraction = '', exponent = '0', percent] = match;
  // Shifting the exponent is exact; dividing by 100 is not.
  const scale = Number(exponent) - fraction.length - (percent ? 2 : 0);
  const value = Number(`${sign?.replace('−', '-')}${integer.replace(/\D/g, '')}${fraction}e${scale}`);
  return Number.isFinite(value) ? { value, tolerance: Number(`5e${scale - 1}`) } : undefined;
}

/** Whether `parsed` may be `original`, rounded. The margin covers the twelve digits that files are written with. */
export const isRoundedFrom = ({ value, tolerance }: ParsedNumber, original: number): boolean =>
  Math.abs(value - original) <= tolerance + 1e-10 * Math.abs(original);
