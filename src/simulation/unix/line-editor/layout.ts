import { cellsOf, escapeSequences } from '../../../formats/cells';

/** A place on the screen, from the start of the prompt. */
export interface Place {
  readonly row: number;
  readonly column: number;
}

/** Where the cursor stands after writing text from a place on, on a screen that is so wide. */
export function placeAfter(from: Place, text: string, columns: number): Place {
  let { row, column } = from;
  for (const character of text.replace(escapeSequences, '')) {
    if (character === '\n') {
      row++;
      column = 0;
      continue;
    }
    const cells = cellsOf(character);
    // A wide character does not fit into the last cell.
    if (column + cells > columns) {
      row++;
      column = 0;
    }
    column += cells;
  }
  return column >= columns ? { row: row + 1, column: 0 } : { row, column };
}
