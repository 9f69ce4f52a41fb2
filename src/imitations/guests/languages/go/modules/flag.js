/* Go's `flag` package, for string, number and boolean flags. */
const { _pointer } = require('./_go/values');

const flags = new Map();
let rest = process.argv.slice(2);

const readers = {
  String: (text) => text,
  Int: (text) => (/^[-+]?\d+$/.test(text) ? Number(text) : undefined),
  Float64: (text) => (text === '' || Number.isNaN(Number(text)) ? undefined : Number(text)),
  Bool: (text) => (/^(?:1|t|true)$/i.test(text) ? true : /^(?:0|f|false)$/i.test(text) ? false : undefined),
};

function fail(text) {
  process.stderr.write(`${text}\n`);
  process.exit(2);
}

exports.Parse = () => {
  rest = process.argv.slice(2);
  while (/^-./.test(rest[0] ?? '')) {
    const [word, name, joined] = /^--?([^=]*)(?:=(.*))?$/s.exec(rest.shift());
    if (word === '--') break;
    const { kind, place } = flags.get(name) ?? fail(`flag provided but not defined: -${name}`);
    const text = joined ?? (kind === 'Bool' ? 'true' : rest.shift()) ?? fail(`flag needs an argument: -${name}`);
    place.set(readers[kind](text) ?? fail(`invalid value "${text}" for flag -${name}: parse error`));
  }
};
exports.Args = () => rest;
exports.Arg = (at) => rest[at] ?? '';
exports.NArg = () => rest.length;

for (const kind of Object.keys(readers)) {
  exports[`${kind}Var`] = (place, name, usual) => {
    place.set(usual);
    flags.set(name, { kind, place });
  };
  exports[kind] = (name, usual) => {
    let value;
    const place = _pointer(
      () => value,
      (given) => {
        value = given;
      },
    );
    exports[`${kind}Var`](place, name, usual);
    return place;
  };
}
