/* Go's encoding/json package. */
const { GoMap } = require('./_go/values');

/** Returns a struct's exported fields with their JSON names and `omitempty` flags. */
const namesOf = (type) =>
  (type.fields ?? []).flatMap(([field, , tag, of]) => {
    const [name = '', ...options] = (/json:"([^"]*)"/.exec(tag)?.[1] ?? '').split(',');
    return name === '-' || !/^[A-Z]/.test(field)
      ? []
      : [{ field, name: name || field, mayLack: options.includes('omitempty'), of }];
  });

const isEmpty = (value) => !value || value.length === 0 || value.size === 0;

function plain(value) {
  if (Array.isArray(value)) return value.map(plain);
  if (value instanceof GoMap)
    return Object.fromEntries([...value].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, one]) => [key, plain(one)]));
  if (typeof value !== 'object' || value === null || value.toJSON) return value ?? null;
  const entries = namesOf(value.constructor)
    .filter(({ field, mayLack }) => !mayLack || !isEmpty(value[field]))
    .map(({ field, name }) => [name, plain(value[field])]);
  return Object.fromEntries(entries);
}

const escaped = (text) => text.replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
const written = (value, ...more) => escaped(JSON.stringify(plain(value), null, ...more));

/** Converts a JSON value to a Go type. Field names are matched case-insensitively. */
function typed(value, type) {
  if (value === null || value === undefined) return value;
  if (typeof type === 'function' && type.fields) {
    const made = new type();
    for (const { field, name, of } of namesOf(type)) {
      const key = Object.keys(value).find((one) => one.toLowerCase() === name.toLowerCase());
      if (key !== undefined) made[field] = typed(value[key], of());
    }
    return made;
  }
  if (Array.isArray(value))
    return Object.defineProperty(
      value.map((one) => typed(one, type?.of)),
      'type',
      { value: type },
    );
  if (typeof value === 'object')
    return new GoMap(
      type?.zero,
      Object.entries(value).map(([key, one]) => [key, typed(one, type?.of)]),
    );
  return value;
}

function Unmarshal(text, target) {
  try {
    const value = JSON.parse(text);
    if (target.isPointer) target.set(typed(value, target.get()?.type));
    else if (target instanceof GoMap) for (const [key, one] of typed(value)) target.set(key, one);
    else Object.assign(target, typed(value, target.constructor));
    return null;
  } catch (error) {
    return new Error(`invalid character in JSON: ${error.message}`);
  }
}

module.exports = {
  Marshal: (value) => [written(value), null],
  MarshalIndent: (value, _, indent) => [written(value, indent), null],
  Unmarshal,
  NewEncoder: (to) => ({
    indent: '',
    SetIndent(_, indent) {
      this.indent = indent;
    },
    async Encode(value) {
      await to.Write(`${written(value, this.indent)}\n`);
      return null;
    },
  }),
  NewDecoder: (from) => ({ Decode: async (target) => Unmarshal(await from.Read(), target) }),
};
