// Reads from a running value whether a variable was empty when it was deployed, although other parts change now.

const word = /[\p{L}\p{N}]+/gu;
const firstWord = /^[^\p{L}\p{N}]*[\p{L}\p{N}]+/u;

const reverse = (text: string): string => [...text].reverse().join('');

function countEqual(text: string, from: number, other: string): number {
  let count = 0;
  while (count < other.length && text[from + count] === other[count]) count++;
  return count;
}

/** True if `running` starts with `before`, and `after` fits right behind that better than anywhere further on. */
function goesStraightOn(running: string, before: string, after: string): boolean {
  const [next] = firstWord.exec(after) ?? [];
  if (next === undefined || !running.startsWith(before + next)) return false;

  const fit = countEqual(running, before.length, after);
  for (let from = before.length + 1; from + fit < running.length; from++)
    if (countEqual(running, from, after) > fit) return false;
  return true;
}

/** True if both have several words, and the same signs between them. */
const haveSameShape = (one: string, other: string): boolean =>
  (one.match(word)?.length ?? 0) > 1 && one.replace(word, 'a') === other.replace(word, 'a');

/** The new value is `before + after`, with the empty variable in between. */
export function hadEmptyPart(running: string, before: string, after: string): boolean {
  const now = before + after;
  if (running.length >= now.length && running.startsWith(before) && running.endsWith(after)) return running === now;

  return (
    haveSameShape(running, now) ||
    goesStraightOn(running, before, after) ||
    goesStraightOn(reverse(running), reverse(after), reverse(before))
  );
}
