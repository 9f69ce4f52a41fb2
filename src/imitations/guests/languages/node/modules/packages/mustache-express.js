/* The `mustache-express` package: Mustache views with the default delimiters. */
const fs = require('./fs');
const { join } = require('./path');

const entities = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };
const escaped = (text) =>
  text.replace(/[&<>"'`=/]/g, (sign) => entities[sign] ?? `&#x${sign.charCodeAt(0).toString(16).toUpperCase()};`);
/** Matches a Mustache section with its body, or a single tag. */
const tags = /\{\{([#^])\s*(\S+?)\s*\}\}(.*?)\{\{\/\s*\2\s*\}\}|\{\{([{&>!=#^/]?)\s*(.*?)\s*\}?\}\}/gs;

/** Renders a Mustache template. `scopes` holds the values of the enclosing sections, innermost first. */
function filled(text, scopes, partial) {
  const valueAt = (name) => {
    const parts = name === '.' ? [] : name.split('.');
    const found = scopes
      .map((scope) => parts.reduce((one, part) => one?.[part], scope))
      .find((one) => one !== undefined);
    return typeof found === 'function' ? found.call(scopes[0]) : found;
  };
  return text.replace(tags, (tag, kind, section, inner, sign, name) => {
    if (kind) {
      const all = [valueAt(section) || []].flat();
      if (kind === '^') return all.length === 0 ? filled(inner, scopes, partial) : '';
      return all.map((one) => filled(inner, one === true ? scopes : [one, ...scopes], partial)).join('');
    }
    if (/[=#^/]/.test(sign)) throw new SyntaxError(`${tag} isn't simulated`);
    if (sign === '!') return '';
    if (sign === '>') return filled(partial(name), scopes, partial);
    const value = String(valueAt(name) ?? '');
    return sign ? value : escaped(value);
  });
}

/** Reads a template. A section, comment or partial tag on a line of its own leaves no blank line. */
const read = (path) =>
  fs
    .readFileSync(path, 'utf8')
    .replace(/^([ \t]*)(\{\{([#^/!>])[^}]*\}\})[ \t]*\r?\n/gm, (_, indent, tag, sign) =>
      sign === '>' ? indent + tag : tag,
    );

module.exports = (folder, ending) => (path, values, done) => {
  const partial = (name) =>
    read(join(folder ?? values.settings.views ?? 'views', name + (ending ?? `.${values.settings['view engine']}`)));
  done(null, filled(read(path), [values], partial));
};
