/** Parses one line of CSV as Go does. Throws Go's error messages. */
export function csvFields(line: string): string[] {
  if (line === '') throw new Error('EOF');
  const fields: string[] = [];
  const fail = (at: number, why: string) => new Error(`parse error on line 1, column ${at + 1}: ${why}`);
  let at = 0;
  for (;;) {
    if (line[at] !== '"') {
      const comma = line.indexOf(',', at);
      const end = comma < 0 ? line.length : comma;
      const quote = line.slice(at, end).indexOf('"');
      if (quote >= 0) throw fail(at + quote, 'bare " in non-quoted-field');
      fields.push(line.slice(at, end));
      if (comma < 0) return fields;
      at = comma + 1;
      continue;
    }
    const inside = /"((?:[^"]|"")*)("?)/y;
    inside.lastIndex = at;
    const [whole, text = '', closed] = inside.exec(line)!;
    at += whole.length;
    if (closed === '') throw fail(line.length, 'extraneous or missing " in quoted-field');
    fields.push(text.replaceAll('""', '"'));
    if (at >= line.length) return fields;
    if (line[at] !== ',') throw fail(at - 1, 'extraneous or missing " in quoted-field');
    at++;
  }
}
