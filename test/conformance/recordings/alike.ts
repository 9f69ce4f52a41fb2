/** Returns true if two responses are equal apart from IDs, times, versions and the last byte of addresses. */
export function alike(one: unknown, other: unknown): boolean {
  return JSON.stringify(masked(one)) === JSON.stringify(masked(other));
}

/** Returns a copy of a value with cluster-specific parts masked and object keys sorted. */
function masked(value: unknown, key = ''): unknown {
  if (key === 'Index' || key === 'KernelVersion' || key === 'MacAddress') return `<${key}>`;
  if (typeof value === 'string') return maskText(value);
  if (Array.isArray(value)) return value.map((member) => masked(member));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, member]) => member !== undefined)
      .map(([name, member]) => [maskText(name), masked(member, name)])
      .sort(([a = ''], [b = '']) => (String(a) < String(b) ? -1 : 1)),
  );
}

function maskText(text: string): string {
  return text
    .replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g, '<time>')
    .replace(/\b(?:[0-9a-f]{64}|[0-9a-z]{25}|[0-9a-f]{12})\b/g, '<id>')
    .replace(/\b(\d+\.\d+\.\d+)\.\d+\b/g, '$1.<n>');
}
