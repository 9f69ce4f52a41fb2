/* The shared code of Node's SQL clients for the simulated databases. */
const server = require('./_servers');

const literal = (value) => {
  if (value === null || value === undefined) return 'NULL';
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  const text = value instanceof Date ? value.toISOString().replace('T', ' ').replace('Z', '') : String(value);
  return `'${text.replaceAll("'", "''")}'`;
};

/**
 * Formats a parameter as the MySQL packages do: an array as a comma-separated list, and an object as `column = value`
 * pairs.
 */
function spread(value) {
  if (Array.isArray(value))
    return value.map((one) => (Array.isArray(one) ? `(${spread(one)})` : literal(one))).join(', ');
  if (value?.constructor !== Object) return literal(value);
  return Object.entries(value)
    .map(([name, one]) => `\`${name}\` = ${literal(one)}`)
    .join(', ');
}

/** Drops empty settings, such as those read from unset environment variables. */
const known = (given) => Object.fromEntries(Object.entries(given).filter(([, value]) => (value ?? '') !== ''));

const dateOf = (text) => new Date(`${text.slice(0, 10)}T${text.slice(11, 23).split('+')[0] || '00:00:00'}Z`);

/**
 * Runs a query and returns its rows as objects, plus metadata. Throws the server's errors. With `withDates`, timestamps
 * become `Date` objects.
 */
function rowsOf(place, text, values = [], withDates = false) {
  let at = 0;
  const whole = text.replace(/'[^']*'|\?\??|\$(\d+)/g, (mark, number) => {
    if (mark[0] === "'") return mark;
    if (mark === '??') return `\`${values[at++]}\``;
    return number ? literal(values[number - 1]) : spread(values[at++]);
  });
  const { user, password = '', database = '' } = place;
  const answer = server('sql', place, { user, database, authorization: password, stops: 'yes' }, whole);
  if (typeof answer === 'string') {
    const [, number, said = answer] = /^ERROR (\d+) \(\w+\): (.*)/s.exec(answer) ?? [];
    throw Object.assign(new Error(said), number && { errno: Number(number) });
  }
  if (answer.error?.message.includes('simulated')) ask('lacks', 'sql');
  if (answer.error) throw Object.assign(new Error(answer.error.message), { code: answer.error.code });
  place.database = answer.database;
  const { columns = [], rows = [], times = [], tag, id = 0 } = answer.results.at(-1) ?? {};
  const cell = (row, column) => (withDates && times[column] && row[column] ? dateOf(row[column]) : row[column]);
  return {
    rows: rows.map((row) => Object.fromEntries(columns.map((name, column) => [name, cell(row, column)]))),
    columns,
    tag,
    id,
    // The number of rows that the statement found or changed.
    count: Number(/\d+$/.exec(tag)?.[0] ?? rows.length),
  };
}

/**
 * Wraps `work` so that it takes a Node-style callback, or returns a promise if none is given. `told` turns the result
 * into the callback's arguments.
 */
const eitherWay =
  (work, told = (found) => [found]) =>
  (...words) => {
    const done = typeof words.at(-1) === 'function' ? words.pop() : undefined;
    if (!done) return Promise.resolve().then(() => work(...words));
    setTimeout(() => {
      let found;
      try {
        found = work(...words);
      } catch (error) {
        return done(error);
      }
      return done(null, ...told(found));
    });
  };

module.exports = Object.assign(rowsOf, { known, eitherWay });
