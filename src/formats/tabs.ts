import { textWidth } from './width';

export interface TabOptions {
  /** The minimum width of a column, including padding. */
  readonly least: number;
  /** The number of spaces after a column's widest cell. */
  readonly padding: number;
}

/**
 * Aligns tab-terminated cells as Go's tabwriter does: a column is as wide as its widest cell in adjacent lines. Text
 * after a line's last tab belongs to no column.
 */
export function alignTabs(text: string, options: TabOptions): string {
  const lines = text.split('\n').map((line) => line.split('\t'));
  const widths = lines.map((): number[] => []);
  setWidths(lines, widths, 0, 0, lines.length, options);
  return lines
    .map((cells, row) =>
      cells
        .map((cell, column) => {
          const width = column < cells.length - 1 ? widths[row]![column]! : 0;
          return cell + ' '.repeat(Math.max(0, width - textWidth(cell)));
        })
        .join(''),
    )
    .join('\n');
}

/** Sets a column's width in each block of adjacent lines that have it, then recurses into the block's next column. */
function setWidths(
  lines: readonly (readonly string[])[],
  widths: readonly number[][],
  column: number,
  from: number,
  to: number,
  options: TabOptions,
): void {
  const has = (row: number) => lines[row]!.length - 1 > column;
  for (let row = from; row < to; row++) {
    if (!has(row)) continue;
    let end = row;
    let width = options.least;
    for (; end < to && has(end); end++) width = Math.max(width, textWidth(lines[end]![column]!) + options.padding);
    for (let line = row; line < end; line++) widths[line]![column] = width;
    setWidths(lines, widths, column + 1, row, end, options);
    row = end;
  }
}
