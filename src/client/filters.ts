/** The filters of a list request: the values by key (API-11). */
export type Filters = Readonly<Record<string, readonly string[]>>;

export type QueryValues = Readonly<Record<string, string | number | boolean | readonly string[] | Filters | undefined>>;

/** Returns a query string with its `?`, or an empty string. Undefined, false and empty values are omitted. */
export function queryString(values: QueryValues): string {
  const query = new URLSearchParams();
  for (const [key, value] of Object.entries(values)) {
    if (value === undefined || value === false || value === '') continue;
    if (Array.isArray(value)) {
      for (const item of value as readonly string[]) query.append(key, item);
    } else if (typeof value === 'object') {
      if (Object.keys(value).length > 0) query.set(key, JSON.stringify(value));
    } else query.set(key, value === true ? '1' : String(value));
  }
  const text = query.toString();
  return text ? `?${text}` : '';
}
