/** Matches characters that take two columns: East Asian scripts, full-width forms and emoji. */
const wide =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\u33ff\u3400-\u4dbf\u4e00-\u9fff\ua000-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{1f300}-\u{1f64f}\u{1f680}-\u{1f6ff}\u{1f900}-\u{1f9ff}\u{20000}-\u{3fffd}]/u;
/** Matches combining and zero-width characters. */
const combining = /[\p{Mn}\p{Me}\u200b-\u200f]/u;

export function textWidth(text: string): number {
  if (/^[\x20-\x7e]*$/.test(text)) return text.length;
  let width = 0;
  for (const character of text) width += combining.test(character) ? 0 : wide.test(character) ? 2 : 1;
  return width;
}

/** Truncates a text to a number of columns, ending it with an ellipsis. */
export function ellipsis(text: string, most: number): string {
  if (most <= 0) return '';
  if (most === 1) return [...text][0] ?? '';
  if (textWidth(text) <= most) return text;
  let width = 0;
  let kept = '';
  for (const character of text) {
    width += wide.test(character) ? 2 : 1;
    if (width > most - 1) break;
    kept += character;
  }
  return `${kept}…`;
}
