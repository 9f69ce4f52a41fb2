/* The limits of Node's `util.inspect`. Up to three levels of nested values are printed on one line if they fit. */
const most = { width: 80, depth: 2, items: 100, together: 3 };

const named = (key) => (/^[A-Za-z_$][\w$]*$/.test(key) ? key : quoted(key));

function quoted(text) {
  const quote = ["'", '"', '`'].find((one) => !text.includes(one)) ?? "'";
  const marks = { '\\': '\\\\', '\n': '\\n', '\t': '\\t', '\r': '\\r' };
  const inside = text.replace(/[\\\n\t\r]/g, (mark) => marks[mark]);
  return quote + (text.includes(quote) ? inside.replaceAll(quote, `\\${quote}`) : inside) + quote;
}

/** Arranges the items of a long array in columns, in a roughly square block. */
function inColumns(parts, hidden, indent, isNumeric) {
  const sizes = parts.slice(0, parts.length - hidden).map((part) => part.length);
  const longest = Math.max(...sizes) + 2;
  const total = sizes.reduce((sum, size) => sum + size + 2, 0);
  if (longest * 3 + indent >= most.width || (total / longest <= 5 && longest > 8)) return parts;
  const wide = Math.max(longest - 3 - Math.sqrt(longest - total / parts.length), 1);
  const columns = Math.min(
    Math.round(Math.sqrt(2.5 * wide * sizes.length) / wide),
    Math.floor((most.width - indent) / longest),
    4 * most.together,
    15,
  );
  if (columns <= 1) return parts;
  const widths = Array.from(
    { length: columns },
    (_, column) => Math.max(...sizes.filter((_size, at) => at % columns === column)) + 2,
  );
  const rows = [];
  for (let at = 0; at < sizes.length; at += columns) {
    const row = parts.slice(at, Math.min(at + columns, sizes.length));
    const last = row.length - 1;
    rows.push(
      row
        .map((part, column) => {
          if (isNumeric)
            return column < last ? `${part}, `.padStart(widths[column]) : part.padStart(widths[column] - 2);
          return column < last ? `${part}, `.padEnd(widths[column]) : part;
        })
        .join(''),
    );
  }
  return [...rows, ...parts.slice(sizes.length)];
}

/** Formats an array's items, showing holes as `<N empty items>`. */
function itemsOf(list, show) {
  const parts = [];
  for (let at = 0; at < list.length && parts.length < most.items; at++) {
    let empty = 0;
    while (at < list.length && !(at in list)) {
      empty++;
      at++;
    }
    if (empty > 0) parts.push(`<${empty} empty item${empty > 1 ? 's' : ''}>`);
    if (at < list.length && parts.length < most.items) parts.push(show(list[at]));
  }
  return parts;
}

/** Formats a simple value. Returns undefined for arrays and ordinary objects. */
function simple(value) {
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'symbol') return value.toString();
  if (typeof value === 'function') {
    const isClass = /^class\b/.test(String(value));
    if (isClass) return `[class ${value.name || '(anonymous)'}]`;
    return value.name ? `[Function: ${value.name}]` : '[Function (anonymous)]';
  }
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
  if (value instanceof Error) return `${value.name}: ${value.message}\n${value.stack ?? ''}`.trimEnd();
  if (value instanceof Date) return value.toISOString();
  return value instanceof RegExp ? String(value) : undefined;
}

function inspect(given) {
  const around = [];
  let deepest = 0;
  const show = (value, indent) => {
    const text = simple(value);
    if (text !== undefined) return text;
    const level = around.length;
    const isList = Array.isArray(value);
    const kind =
      Object.getPrototypeOf(value) === null ? '[Object: null prototype]' : (value.constructor?.name ?? 'Object');
    if (around.includes(value)) return '[Circular *1]';
    if (level > most.depth) return isList ? '[Array]' : `[${kind}]`;
    deepest = level;
    around.push(value);
    const inner = (one) => show(one, indent + 2);
    const keyed = ([key, one]) => `${named(key)}: ${inner(one)}`;
    const isSized = value instanceof Map || value instanceof Set;
    const hidden = isList && value.length > most.items ? 1 : 0;
    let parts;
    if (isList) parts = itemsOf(value, inner);
    else if (value instanceof Map) parts = [...value].map(([key, one]) => `${inner(key)} => ${inner(one)}`);
    else parts = value instanceof Set ? [...value].map(inner) : Object.entries(value).map(keyed);
    if (hidden) parts.push(`... ${value.length - most.items} more item${value.length > most.items + 1 ? 's' : ''}`);
    if (isList)
      parts.push(
        ...Object.entries(value)
          .filter(([key]) => !/^\d+$/.test(key))
          .map(keyed),
      );
    around.pop();
    const before = isSized ? `${kind}(${value.size}) ` : isList || kind === 'Object' ? '' : `${kind} `;
    const [begin, end] = isList ? '[]' : '{}';
    if (parts.length === 0) return `${before}${begin}${end}`;
    const isNumeric = isList && value.every((one) => typeof one === 'number' || typeof one === 'bigint');
    const rows = isList && parts.length > 6 ? inColumns(parts, hidden, indent, isNumeric) : parts;
    const size = parts.reduce((sum, part) => sum + part.length, 2 * parts.length + indent + before.length + 11);
    const fits = rows === parts && deepest - level < most.together && size <= most.width;
    if (fits && !parts.some((part) => part.includes('\n'))) return `${before}${begin} ${parts.join(', ')} ${end}`;
    const gap = `\n${' '.repeat(indent)}`;
    return `${before}${begin}${gap}  ${rows.join(`,${gap}  `)}${gap}${end}`;
  };
  return show(given, 0);
}

/**
 * Implements `util.format`: fills in placeholders such as `%s`, and appends the other values, inspecting those that
 * aren't strings.
 */
function format(...values) {
  const shown = (value) => (typeof value === 'string' ? value : inspect(value));
  if (typeof values[0] !== 'string') return values.map(shown).join(' ');
  const rest = values.slice(1);
  const text = values[0].replace(/%[sdifjoOc%]/g, (mark) => {
    if (mark === '%%') return rest.length < values.length - 1 || values.length > 1 ? '%' : mark;
    if (rest.length === 0) return mark;
    const value = rest.shift();
    if (mark === '%s') return shown(value);
    if (mark === '%j') return JSON.stringify(value);
    if (mark === '%c') return '';
    return /%[oO]/.test(mark) ? inspect(value) : String(mark === '%i' ? Number.parseInt(value, 10) : Number(value));
  });
  return [text, ...rest.map(shown)].join(' ');
}

const promisify = (work) =>
  work.promised ??
  ((...values) =>
    new Promise((done, fail) => {
      work(...values, (error, value) => (error ? fail(error) : done(value)));
    }));

/** Implements `util.inherits`, the legacy way to derive a class. */
function inherits(own, other) {
  Object.setPrototypeOf(own.prototype, other.prototype);
  own.super_ = other;
}

const deprecate = (work) => work;

module.exports = { deprecate, format, inherits, inspect, promisify };
