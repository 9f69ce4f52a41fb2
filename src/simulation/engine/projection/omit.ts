/**
 * Omits empty fields like Go's `omitempty`: undefined, null, '', 0, false and empty lists. The order of the fields is
 * kept.
 */
export function compact<T extends object>(object: T): T {
  const result: Record<string, unknown> = {};
  for (const key in object) if (!isEmpty(object[key])) result[key] = object[key];
  return result as T;
}

/**
 * Works like `compact`, but `object` has to name every field of `T`, so the compiler finds a projection that would drop a
 * new field. The fields in `keepZero` stay when they are 0, false or empty, as Go's pointers and plain fields do.
 */
export function compactAll<T extends object>(
  object: NoInfer<T & Record<keyof T, unknown>>,
  ...keepZero: NoInfer<keyof T>[]
): T {
  const result: Partial<T> = {};
  for (const key in object as T) {
    const value = object[key];
    if (!isEmpty(value) || (value !== undefined && value !== null && keepZero.includes(key))) result[key] = value;
  }
  return result as T;
}

function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null || value === '' || value === 0 || value === false) return true;
  if (Array.isArray(value)) return value.length === 0;
  return false;
}

export function nonEmptyMap<T>(
  map: Readonly<Record<string, T>> | null | undefined,
): Readonly<Record<string, T>> | undefined {
  return map && Object.keys(map).length > 0 ? map : undefined;
}
