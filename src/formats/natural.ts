/** Compares names in natural order: `web.2` before `web.10`. */
export function compareNatural(name: string, other: string): number {
  const [left, right] = [partsOf(name), partsOf(other)];
  for (let place = 0; place < left.length && place < right.length; place++) {
    const difference = compareParts(left[place]!, right[place]!);
    if (difference !== 0) return difference;
  }
  return left.length - right.length;
}

function partsOf(text: string): readonly string[] {
  return text.match(/\d+|\D/g) ?? [];
}

function compareParts(part: string, other: string): number {
  const [digits, others] = [/^\d/.test(part), /^\d/.test(other)];
  if (digits !== others) return digits ? -1 : 1;
  if (!digits) return part === other ? 0 : part < other ? -1 : 1;
  const [left, right] = [part.replace(/^0+/, ''), other.replace(/^0+/, '')];
  if (left.length !== right.length) return left.length - right.length;
  if (left !== right) return left < right ? -1 : 1;
  return part.length - other.length;
}
