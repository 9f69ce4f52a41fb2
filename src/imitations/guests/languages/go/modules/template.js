/* Go's text/template and html/template packages, for data without methods. */
const { readFileSync } = require('./fs');
const { Sprint } = require('./_go/fmt');

const entities = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&#34;', "'": '&#39;', '+': '&#43;' };
const escaped = (text) => text.replace(/[&<>"'+]/g, (sign) => entities[sign]);

/** Converts a Go value to plain JSON data, passing each string through `written`, the template's escaping function. */
async function plain(value, written) {
  if (typeof value === 'string' || value?.String) return written(await Sprint(value));
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Promise.all(value.map((one) => plain(one, written)));
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return Object.fromEntries(await Promise.all(entries.map(async ([name, one]) => [name, await plain(one, written)])));
}

/** Wraps a template's text in `define`, so that other templates can call it. */
const defined = ([name, text]) =>
  /^\s*\{\{-?\s*define/.test(text) ? text.trim() : `{{define "${name}"}}${text}{{end}}`;

class Template {
  #texts = new Map();

  constructor(name, written) {
    Object.assign(this, { name, written });
  }

  Parse = (text) => [this.#add(this.name, text), null];
  Execute = (to, data) => this.ExecuteTemplate(to, this.name, data);

  #add(name, text) {
    this.name ??= name;
    this.#texts.set(name, text);
    return this;
  }

  ParseFiles(...paths) {
    for (const path of paths) this.#add(path.replace(/.*\//, ''), String(readFileSync(path)));
    return [this, null];
  }

  async ExecuteTemplate(to, name, data) {
    const others = [...this.#texts].filter(([one]) => one !== name).map(defined);
    const whole = [this.#texts.get(name) ?? `{{template "${name}" .}}`, ...others].join('');
    const text = ask('template', [whole, await plain(data, this.written)]);
    if (text === null) throw new TypeError("this template isn't simulated");
    await to.Write(text);
    return null;
  }
}

const packageOf = (written) => ({
  New: (name) => new Template(name, written),
  ParseFiles: (...paths) => new Template(undefined, written).ParseFiles(...paths),
  Must: (result) => [result].flat()[0],
});

module.exports = { 'text/template': packageOf(String), 'html/template': packageOf(escaped) };
