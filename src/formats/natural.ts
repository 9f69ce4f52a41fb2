/** Compares names in natural order: `web.2` before `web.10`. */
export function compareNatural(one: string, other: string): number {
  const [left, right] = [partsOf(one), partsOf(other)];
  for (let place = 0; place < left.length && place < right.length; place++) {
    const difference = compareParts(left[place]!, right[place]!);
    if (difference !== 0) return difference;
  }
  return left.length - right.length;
}

function partsOf(text: string): readonly string[] {
  return text.match(/\d+|\D/g) ?? [];
}

function compareParts(one: string, other: string): number {
  const [digits, others] = [/^\d/.test(one), /^\d/.test(other)];
  if (digits !== others) return digits ? -1 : 1;
  if (!digits) return one === other ? 0 : one < other ? -1 : 1;
  const [left, right] = [one.replace(/^0+/, ''), other.replace(/^0+/, '')];
  if (left.length !== right.length) return left.length - right.length;
  if (left !== right) return left < right ? -1 : 1;
  return one.length - other.length;
}
