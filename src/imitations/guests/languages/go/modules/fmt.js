/* Go's `fmt` package. Formatting is asynchronous, because a program's `String` and `Error` methods may block. */
const { GoMap } = require('./_go/values');

const sorted = (map) => [...map].sort(([a], [b]) => (a < b ? -1 : 1));

async function shown(value, verb = 'v') {
  if (value === null || value === undefined) return '<nil>';
  if (value instanceof Error) return value.message;
  if (typeof value.Error === 'function') return value.Error();
  if (typeof value.String === 'function') return value.String();
  if (typeof value === 'string' && verb === '#v') return JSON.stringify(value);
  if (typeof value === 'number' && !Number.isInteger(value) && Math.abs(value) >= 1e21) return value.toExponential();
  if (typeof value !== 'object') return String(value);
  const inner = (one) => shown(one, verb);
  if (Array.isArray(value)) return `[${(await Promise.all(value.map(inner))).join(' ')}]`;
  if (value instanceof GoMap) {
    const parts = sorted(value).map(async ([key, one]) => `${await inner(key)}:${await inner(one)}`);
    return `map[${(await Promise.all(parts)).join(' ')}]`;
  }
  const parts = Object.entries(value).map(
    async ([name, one]) => `${verb === 'v' ? '' : `${name}:`}${await inner(one)}`,
  );
  return `{${(await Promise.all(parts)).join(' ')}}`;
}

const typeName = (value) =>
  ({ string: 'string', boolean: 'bool', number: Number.isInteger(value) ? 'int' : 'float64' })[typeof value] ??
  value?.constructor?.name;

async function Sprintf(form, ...values) {
  let text = '';
  let at = 0;
  for (const part of form.split(/(%[-+# 0]*\d*(?:\.\d+)?[a-zA-Z%])/)) {
    const [, flags, width, digits, verb] = /^%([-+# 0]*)(\d*)(?:\.(\d+))?([a-zA-Z%])$/.exec(part) ?? [];
    if (!verb) text += part;
    else if (verb === '%') text += '%';
    else if (at >= values.length) text += `%!${verb}(MISSING)`;
    else {
      const value = values[at++];
      let own;
      if (verb === 'f') own = Number(value).toFixed(digits ?? 6);
      else if (verb === 'd' && value instanceof Number) own = String(Number(value));
      else if (verb === 'q' && Array.isArray(value)) own = `[${value.map((one) => JSON.stringify(one)).join(' ')}]`;
      else if (verb === 'q') own = JSON.stringify(await shown(value));
      else if (verb === 'T') own = typeName(value);
      else if (verb === 'x' && typeof value === 'string') own = Buffer.from(value).toString('hex');
      else if (verb === 'x' || verb === 'X') own = Number(value).toString(16);
      else if (verb === 'b' || verb === 'o') own = Number(value).toString(verb === 'b' ? 2 : 8);
      else if (verb === 'c') own = String.fromCodePoint(value);
      else own = await shown(value, verb === 'v' && /[+#]/.test(flags) ? `${flags}v` : 'v');
      text += flags.includes('-') ? own.padEnd(width) : own.padStart(width, flags.includes('0') ? '0' : ' ');
    }
  }
  return text;
}

/** Formats values like `fmt.Sprint`, with a space between two values if neither is a string. */
async function Sprint(...values) {
  let text = '';
  for (const [at, value] of values.entries()) {
    const isApart = at > 0 && typeof value !== 'string' && typeof values[at - 1] !== 'string';
    text += (isApart ? ' ' : '') + (await shown(value));
  }
  return text;
}
const Sprintln = async (...values) => `${(await Promise.all(values.map((one) => shown(one)))).join(' ')}\n`;
const out = (stream, text) => void process[stream].write(text);

/** Scans integers, floats and words, like `fmt.Sscanf`. */
function Sscanf(text, form, ...places) {
  const forms = { '%d': /^ *[-+]?\d+/, '%f': /^ *[-+]?\d*\.?\d+/, '%s': /^ *\S+/ };
  let [rest, count] = [text, 0];
  for (const part of form.match(/%.|\S/g) ?? []) {
    if (part[0] === '%' && !forms[part]) throw new Error(`${part} isn't simulated`);
    const found = forms[part] ? forms[part].exec(rest)?.[0] : /^ *./.exec(rest)?.[0];
    if (found === undefined || (!forms[part] && found.trim() !== part)) {
      const why = part === '%d' ? 'expected integer' : 'input does not match format';
      return [count, new Error(rest.trim() === '' ? 'unexpected EOF' : why)];
    }
    if (forms[part]) places[count++].set(part === '%s' ? found.trim() : Number(found));
    rest = rest.slice(found.length);
  }
  return [count, null];
}

module.exports = {
  Sscanf,
  Sprintf,
  Sprint,
  Sprintln,
  Printf: async (...given) => out('stdout', await Sprintf(...given)),
  Print: async (...given) => out('stdout', await Sprint(...given)),
  Println: async (...given) => out('stdout', await Sprintln(...given)),
  Fprintf: async (to, ...given) => to.Write(await Sprintf(...given)),
  Fprint: async (to, ...given) => to.Write(await Sprint(...given)),
  Fprintln: async (to, ...given) => to.Write(await Sprintln(...given)),
  Errorf: async (form, ...values) => new Error(await Sprintf(form.replaceAll('%w', '%v'), ...values)),
};
