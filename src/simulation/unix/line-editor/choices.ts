import { widthOf } from '../../../formats/cells';

/** What a word may become. */
export interface Choice {
  /** As it is put into the line. */
  readonly text: string;
  /** As it is listed, when that differs. */
  readonly label?: string;
  readonly description?: string;
  /** More of the same word may follow: a folder's name, `--filter label=`. */
  readonly open?: boolean;
}

export interface Choices {
  /** Where the word begins in the text. */
  readonly from: number;
  readonly choices: readonly Choice[];
  /** They are worth knowing, but none of them can stand here. */
  readonly onlyListed?: boolean;
}

/** What all choices begin with. */
export function commonStart(choices: readonly Choice[]): string {
  let common = choices[0]?.text ?? '';
  for (const { text } of choices) while (!text.startsWith(common)) common = common.slice(0, -1);
  return common;
}

const labelOf = ({ label, text }: Choice): string => label ?? text;

/** Up to this many are listed with their descriptions, a line each. */
const mostDescribed = 16;

function pad(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}

/** The lines that show choices on a screen of that size; what does not fit is counted. */
export function listed(choices: readonly Choice[], columns: number, rows: number): string[] {
  const widest = Math.max(...choices.map((choice) => widthOf(labelOf(choice))));
  const room = Math.max(3, rows - 2);
  let lines: string[];
  let shown = choices.length;
  if (choices.length <= Math.min(mostDescribed, room) && choices.some(({ description }) => description)) {
    lines = choices.map((choice) => {
      const text = `${pad(labelOf(choice), widest)}  ${choice.description ?? ''}`.trimEnd();
      return text.length < columns ? text : `${text.slice(0, columns - 2)}…`;
    });
  } else {
    const across = Math.max(1, Math.floor((columns - 1) / (widest + 2)));
    const down = Math.ceil(choices.length / across);
    // Sorted down the columns, as ls does it.
    lines = Array.from({ length: Math.min(down, room) }, (_, row) =>
      choices
        .filter((_choice, index) => index % down === row)
        .map((choice) => pad(labelOf(choice), widest + 2))
        .join('')
        .trimEnd(),
    );
    if (down > room) shown = choices.filter((_choice, index) => index % down < room).length;
  }
  return shown < choices.length ? [...lines, `… ${choices.length - shown} more`] : lines;
}
