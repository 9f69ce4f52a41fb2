/* Node's `url` module. */
const decoded = (text) => decodeURIComponent(text.replaceAll('+', ' '));

class URLSearchParams {
  #pairs;

  constructor(given = '') {
    if (typeof given === 'object') this.#pairs = [...(given[Symbol.iterator] ? given : Object.entries(given))];
    else
      this.#pairs = given
        .replace(/^\?/, '')
        .split('&')
        .filter(Boolean)
        .map((pair) => [0, 1].map((at) => decoded(pair.split(/=(.*)/s)[at] ?? '')));
  }

  get = (name) => this.#pairs.find(([key]) => key === name)?.[1] ?? null;
  getAll = (name) => this.#pairs.filter(([key]) => key === name).map(([, value]) => value);
  has = (name) => this.#pairs.some(([key]) => key === name);
  append = (name, value) => void this.#pairs.push([name, String(value)]);
  set(name, value) {
    this.#pairs = [...this.#pairs.filter(([key]) => key !== name), [name, String(value)]];
  }
  entries = () => this.#pairs[Symbol.iterator]();
  [Symbol.iterator] = () => this.#pairs[Symbol.iterator]();
  toString = () => this.#pairs.map((pair) => pair.map(encodeURIComponent).join('=').replaceAll('%20', '+')).join('&');
}

class URL {
  constructor(given, base) {
    const whole = /^\w+:/.test(given) ? String(given) : `${new URL(base).origin}${given}`;
    const parts = /^(\w+:)\/\/(?:([^:@/]*):?([^@/]*)@)?([^:/?#]*)(?::(\d+))?([^?#]*)(\?[^#]*)?(#.*)?$/.exec(whole);
    if (!parts) throw Object.assign(new TypeError('Invalid URL'), { code: 'ERR_INVALID_URL', input: given });
    const [, protocol, username = '', password = '', hostname, port = '', pathname, search = '', hash = ''] = parts;
    const host = port ? `${hostname}:${port}` : hostname;
    const origin = `${protocol}//${host}`;
    Object.assign(this, { protocol, username, password, hostname, port, host, origin, search, hash });
    this.pathname = pathname || '/';
    this.searchParams = new URLSearchParams(search);
  }

  get href() {
    return `${this.origin}${this.pathname}${this.search}${this.hash}`;
  }

  toString = () => this.href;
  toJSON = () => this.href;
}

/** Implements the legacy `url.parse`, in which missing parts are null. */
function parse(text, isTaken) {
  const [, start = '', pathname = '', search = null] = /^(\w+:\/\/[^/?#]*)?([^?#]*)(\?[^#]*)?/.exec(text);
  const { protocol = null, host = null, hostname = null, port = null } = start ? new URL(start) : {};
  const query = search?.slice(1) ?? (isTaken ? '' : null);
  const taken = isTaken ? Object.fromEntries(new URLSearchParams(query)) : query;
  return {
    protocol,
    host,
    hostname,
    port,
    pathname,
    search,
    query: taken,
    path: pathname + (search ?? ''),
    href: text,
  };
}

module.exports = { URL, URLSearchParams, parse, fileURLToPath: (url) => String(url).replace(/^file:\/\//, '') };
