/* The PHP functions that small pages use. `this.php` is the state of the calling page. */
const { createHash, randomBytes } = require('./crypto');
const fs = require('./fs');
const { hostname } = require('./os');
const { days, months, pad } = require('./_calendar');
const ran = require('./_command');
const curl = require('./_php/curl');
const {
  PhpArray,
  array,
  list,
  text,
  number,
  bool,
  isNumeric,
  compared,
  same,
  plain,
  taken,
  keyOf,
} = require('./_php/values');

function addCookie({ headers }, cookie) {
  headers['set-cookie'] = [headers['set-cookie'] ?? [], cookie].flat().join(', ');
}

function date(form, time = Date.now() / 1000) {
  const at = new Date(time * 1000);
  const [hour, month, day] = [at.getUTCHours(), at.getUTCMonth(), at.getUTCDate()];
  const parts = {
    Y: at.getUTCFullYear(),
    y: pad(at.getUTCFullYear() % 100),
    m: pad(month + 1),
    n: month + 1,
    M: months[month].slice(0, 3),
    F: months[month],
    d: pad(day),
    j: day,
    D: days[at.getUTCDay()].slice(0, 3),
    l: days[at.getUTCDay()],
    N: at.getUTCDay() || 7,
    w: at.getUTCDay(),
    H: pad(hour),
    G: hour,
    h: pad(hour % 12 || 12),
    g: hour % 12 || 12,
    i: pad(at.getUTCMinutes()),
    s: pad(at.getUTCSeconds()),
    A: hour < 12 ? 'AM' : 'PM',
    a: hour < 12 ? 'am' : 'pm',
    T: 'UTC',
    e: 'UTC',
    P: '+00:00',
    O: '+0000',
    S: (day < 11 || day > 13) && day % 10 > 0 && day % 10 < 4 ? ['st', 'nd', 'rd'][(day % 10) - 1] : 'th',
    U: Math.floor(time),
  };
  const whole = form.replace(/c/g, 'Y-m-d\\TH:i:sP').replace(/r/g, 'D, d M Y H:i:s +0000');
  return whole.replace(/\\(.)|[a-zA-Z]/g, (letter, plainly) => plainly ?? parts[letter] ?? letter);
}

function sprintf(form, ...values) {
  let next = 0;
  return text(form).replace(
    /%(?:(\d+)\$)?([-+0 ]|'.)*(\d+)?(?:\.(\d+))?([bcdeEfFgGosuxX%])/g,
    (mark, place, flags = '', width, digits, kind) => {
      if (kind === '%') return '%';
      const value = values[place ? place - 1 : next++];
      const forms = {
        d: () => String(Math.trunc(number(value))),
        f: () => number(value).toFixed(digits ?? 6),
        x: () => number(value).toString(16),
        X: () => forms.x().toUpperCase(),
        b: () => number(value).toString(2),
      };
      const own = forms[kind]?.() ?? text(value).slice(0, digits ?? undefined);
      const sign = mark.includes("'") ? mark[mark.indexOf("'") + 1] : flags.includes('0') ? '0' : ' ';
      return mark.includes('-') ? own.padEnd(width ?? 0) : own.padStart(width ?? 0, sign);
    },
  );
}

/** Formats a value as `print_r` does. */
function printed(value, indent = '') {
  if (typeof value !== 'object' || value === null) return text(value);
  const isArray = value instanceof PhpArray;
  const lines = (isArray ? [...value] : Object.entries(value)).map(
    ([key, one]) => `${indent}    [${key}] => ${printed(one, `${indent}        `)}\n`,
  );
  return `${isArray ? 'Array' : `${value.constructor.name === 'Object' ? 'stdClass' : value.constructor.name} Object`}\n${indent}(\n${lines.join('')}${indent})\n${indent ? '' : ''}`;
}
function dumped(value, indent = '') {
  if (value === null) return `${indent}NULL\n`;
  if (typeof value === 'string') return `${indent}string(${Buffer.byteLength(value)}) "${value}"\n`;
  if (typeof value === 'boolean') return `${indent}bool(${value})\n`;
  if (typeof value === 'number') return `${indent}${Number.isInteger(value) ? 'int' : 'float'}(${value})\n`;
  const entries = value instanceof PhpArray ? [...value] : Object.entries(value);
  const lines = entries.map(
    ([key, one]) => `${indent}  [${typeof key === 'number' ? key : `"${key}"`}]=>\n${dumped(one, `${indent}  `)}`,
  );
  return `${indent}array(${entries.length}) {\n${lines.join('')}${indent}}\n`;
}

const sorts = (order, keeps) =>
  function (place, work) {
    const pairs = [...place.get()].sort((a, b) => order(a, b, work && ((x, y) => number(this.php.run(work, [x, y])))));
    place.set(keeps ? array(pairs) : list(pairs.map(([, value]) => value)));
    return true;
  };
/** Creates a trim function from a regular expression, in which `&` stands for the characters to remove. */
const trimmed =
  (places) =>
  (value, signs = ' \n\r\t\v\0') =>
    text(value).replace(new RegExp(places.split('&').join(`[${signs.replace(/[\\\]^-]/g, '\\$&')}]`), 'g'), '');
const hashed = (name) => (value) => createHash(name).update(text(value)).digest('hex');
const html = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#039;' };
const pattern = (given) => {
  const [, mark, flags] = /^(.)[\s\S]*\1([a-zA-Z]*)$/.exec(given) ?? [];
  return new RegExp(given.slice(1, given.lastIndexOf(mark)), flags.replace(/[^imsu]/g, ''));
};
const jsonFlags = {
  JSON_PRETTY_PRINT: 128,
  JSON_UNESCAPED_SLASHES: 64,
  JSON_UNESCAPED_UNICODE: 256,
  JSON_THROW_ON_ERROR: 0,
};

module.exports = {
  constants: {
    ...curl.constants,
    ...jsonFlags,
    ENT_QUOTES: 3,
    LOCK_EX: 2,
    FILE_APPEND: 8,
    MYSQLI_ASSOC: 1,
    MYSQLI_NUM: 2,
    MYSQLI_REPORT_OFF: 0,
    MYSQLI_REPORT_ERROR: 1,
    MYSQLI_REPORT_STRICT: 2,
    E_ALL: 32767,
    SORT_STRING: 2,
    INFO_GENERAL: 1,
    STR_PAD_LEFT: 0,
    STR_PAD_RIGHT: 1,
    DATE_ATOM: 'c',
    DATE_RFC2822: 'r',
  },
  date,
  sprintf,
  gmdate: date,
  time: () => Math.floor(Date.now() / 1000),
  microtime: (isNumber) => (isNumber ? Date.now() / 1000 : `0.5 ${Math.floor(Date.now() / 1000)}`),
  date_default_timezone_set: () => true,
  strtotime: (value) =>
    value === 'now' ? Math.floor(Date.now() / 1000) : Math.floor(Date.parse(value) / 1000) || false,
  printf(...given) {
    return this.php.echo(sprintf(...given));
  },
  number_format: (value, digits = 0, point = '.', comma = ',') => {
    const [whole, part] = number(value).toFixed(digits).split('.');
    return whole.replace(/\B(?=(\d{3})+$)/g, comma) + (part ? point + part : '');
  },
  gethostname: () => hostname(),
  php_uname: (mode = 'a') =>
    ({ n: hostname(), s: 'Linux', r: '6.1.0-40-amd64', m: 'x86_64' })[mode] ??
    `Linux ${hostname()} 6.1.0-40-amd64 #1 SMP x86_64`,
  phpversion: () => process.env.PHP_VERSION ?? '8.4.7',
  php_sapi_name() {
    return this.php.sapi;
  },
  phpinfo() {
    const version = process.env.PHP_VERSION;
    return this.php.echo(
      `<!DOCTYPE html PUBLIC "-//W3C//DTD XHTML 1.0 Transitional//EN" "DTD/xhtml1-transitional.dtd">\n<html xmlns="http://www.w3.org/1999/xhtml"><head>\n<title>PHP ${version} - phpinfo()</title></head>\n<body><div class="center">\n<h1 class="p">PHP Version ${version}</h1>\n<table>\n<tr><td class="e">System </td><td class="v">Linux ${hostname()} 6.1.0-40-amd64 #1 SMP x86_64 </td></tr>\n</table>\n</div></body></html>`,
    );
  },
  getenv: (name) => (name === undefined ? array(Object.entries(process.env)) : (process.env[name] ?? false)),
  gethostbyname: (name) => ask('addresses', name)[0] ?? name,
  gethostbynamel: (name) => ask('addresses', name).length > 0 && list(ask('addresses', name)),
  getallheaders() {
    const fields = [...this.php.superglobals._SERVER].filter(([name]) => name.startsWith('HTTP_'));
    const named = (name) => name.slice(5).replace(/([A-Z])([A-Z]*)/g, (_, first, rest) => first + rest.toLowerCase());
    return array(fields.map(([name, value]) => [named(name).replaceAll('_', '-'), value]));
  },
  shell_exec: (command) => ran(command).out || null,
  exec(command, place, code) {
    const { out, status } = ran(command);
    const lines =
      out === ''
        ? []
        : out
            .replace(/\n$/, '')
            .split('\n')
            .map((line) => line.trimEnd());
    place?.set(list(lines));
    code?.set(status);
    return lines.at(-1) ?? '';
  },
  system(command) {
    const { out } = ran(command);
    this.php.echo(out);
    return out.trimEnd().split('\n').at(-1);
  },
  passthru(command) {
    this.php.echo(ran(command).out);
  },
  sleep: (seconds) => ask('sleep', seconds) ?? 0,
  usleep: (time) => ask('sleep', time / 1e6) ?? 0,
  exit(value) {
    if (typeof value === 'string') this.php.echo(value);
    this.php.exit(typeof value === 'number' ? value & 255 : 0);
  },
  die(value) {
    if (typeof value === 'string') this.php.echo(value);
    this.php.exit(typeof value === 'number' ? value & 255 : 0);
  },
  error_reporting(level = null) {
    const before = this.php.level;
    if (level !== null) this.php.level = Number(level);
    return before;
  },
  ini_set(name, value) {
    if (name === 'display_errors') this.php.displays = /^(?:1|on|stdout|true|yes)$/i.test(text(value));
    if (name === 'error_reporting') this.php.level = Number(value);
    return false;
  },
  set_time_limit: () => true,
  error_log: (said) => process.stderr.write(`${said}\n`) && true,
  flush: () => null,
  ob_start: () => true,
  ob_flush: () => true,
  ob_end_flush: () => true,
  ob_implicit_flush: () => null,
  define(name, value) {
    this.php.constants[name] = value;
    return true;
  },
  defined(name) {
    return name in this.php.constants;
  },
  header(line, _, status) {
    const [name, value] = line.split(/:\s*(.*)/s);
    if (/^HTTP\//.test(line)) this.php.status = number(line.split(' ')[1]);
    else this.php.headers[name.toLowerCase()] = value;
    this.php.spellings.push(name);
    if (/^location$/i.test(name)) this.php.status = status ?? 302;
    else if (status) this.php.status = status;
  },
  http_response_code(status) {
    if (status) this.php.status = status;
    return this.php.status;
  },
  setcookie(name, value = '') {
    addCookie(this.php, `${name}=${encodeURIComponent(value)}`);
    return true;
  },
  session_start() {
    const { php } = this;
    const id = php.superglobals._COOKIE.get('PHPSESSID') ?? randomBytes(13).toString('hex');
    const path = `/tmp/sess_${id}`;
    const kept = fs.existsSync(path) ? JSON.parse(fs.readFileSync(path)) : {};
    if (!php.superglobals._COOKIE.has('PHPSESSID')) addCookie(php, `PHPSESSID=${id}; path=/`);
    php.superglobals._SESSION = taken(kept, true);
    php.sessionID = id;
    php.end = () =>
      fs.writeFileSync(
        path,
        JSON.stringify(Object.fromEntries([...php.superglobals._SESSION].map(([key, value]) => [key, plain(value)]))),
      );
    return true;
  },
  session_id() {
    return this.php.sessionID ?? '';
  },
  session_destroy() {
    this.php.superglobals._SESSION = array([]);
    return true;
  },
  file_get_contents(path) {
    if (path === 'php://input') return this.php.body;
    if (/^(?:php:\/\/|\/dev\/)stdin$/.test(path)) ask('lacks', path);
    if (/^https?:/.test(path)) {
      const told = ask('http', { method: 'GET', url: path, headers: {}, body: '' });
      return told.failure ? false : told.body;
    }
    const isDirect = path.startsWith('/') || this.php.sapi === 'cli';
    const own = ask('read', isDirect ? path : `${this.php.file.replace(/\/[^/]*$/, '')}/${path}`);
    if (own === null) this.php.warn(`file_get_contents(${path}): Failed to open stream: No such file or directory`, 1);
    return own ?? false;
  },
  file_put_contents(path, value, flags = 0) {
    fs[flags & 8 ? 'appendFileSync' : 'writeFileSync'](path, text(value));
    return text(value).length;
  },
  file_exists: (path) => fs.existsSync(path),
  is_file: (path) => fs.existsSync(path) && !fs.statSync(path).isDirectory(),
  is_dir: (path) => fs.existsSync(path) && fs.statSync(path).isDirectory(),
  scandir: (path) => fs.existsSync(path) && list(['.', '..', ...fs.readdirSync(path)]),
  basename: (path) => path.replace(/\/+$/, '').replace(/^.*\//, ''),
  dirname: (path) => path.replace(/\/[^/]*$/, '') || '/',
  json_encode: (value, flags = 0) => {
    const own = JSON.stringify(plain(value), null, flags & 128 ? 4 : undefined);
    const slashed = flags & 64 ? own : own.replaceAll('/', '\\/');
    return flags & 256
      ? slashed
      : slashed.replace(/[\u0080-\uffff]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);
  },
  json_decode: (value, isList = false) => {
    try {
      return taken(JSON.parse(value), isList);
    } catch {
      return null;
    }
  },
  htmlspecialchars: (value) => text(value).replace(/[&<>"']/g, (sign) => html[sign]),
  htmlentities: (value) => text(value).replace(/[&<>"']/g, (sign) => html[sign]),
  nl2br: (value) => text(value).replace(/\n/g, '<br />\n'),
  strlen: (value) => Buffer.byteLength(text(value)),
  mb_strlen: (value) => [...text(value)].length,
  strtoupper: (value) => text(value).toUpperCase(),
  strtolower: (value) => text(value).toLowerCase(),
  ucfirst: (value) => text(value).replace(/^./, (sign) => sign.toUpperCase()),
  ucwords: (value) => text(value).replace(/\b[a-z]/g, (sign) => sign.toUpperCase()),
  trim: trimmed('^&+|&+$'),
  rtrim: trimmed('&+$'),
  ltrim: trimmed('^&+'),
  hexdec: (value) => Number.parseInt(value, 16),
  dechex: (value) => number(value).toString(16),
  strrev: (value) => [...text(value)].reverse().join(''),
  str_replace: (from, to, value) =>
    from instanceof PhpArray
      ? [...from.values()].reduce(
          (all, one, at) => all.replaceAll(one, to instanceof PhpArray ? text(to.get(at)) : to),
          text(value),
        )
      : text(value).replaceAll(from, to),
  substr: (value, at, size) => {
    const begin = at < 0 ? Math.max(0, value.length + at) : at;
    return text(value).slice(begin, size === undefined ? undefined : size < 0 ? size : begin + size);
  },
  strpos: (value, part) => (text(value).includes(part) ? text(value).indexOf(part) : false),
  str_contains: (value, part) => text(value).includes(part),
  str_starts_with: (value, part) => text(value).startsWith(part),
  str_ends_with: (value, part) => text(value).endsWith(part),
  str_repeat: (value, count) => text(value).repeat(count),
  str_pad: (value, size, sign = ' ', way = 1) =>
    way === 0 ? text(value).padStart(size, sign) : text(value).padEnd(size, sign),
  explode: (by, value) => list(text(value).split(by)),
  implode: (by, all) => [...(all ?? by).values()].map(text).join(all ? by : ''),
  join: (by, all) => [...all.values()].map(text).join(by),
  preg_match(form, value, place) {
    const found = pattern(form).exec(text(value));
    place?.set(array([...(found ?? []).entries(), ...Object.entries(found?.groups ?? {})]));
    return found ? 1 : 0;
  },
  preg_replace: (form, to, value) =>
    text(value).replace(new RegExp(pattern(form).source, `g${pattern(form).flags}`), to.replace(/\\(\d)/g, '$$$1')),
  preg_split: (form, value) => list(text(value).split(pattern(form))),
  md5: hashed('md5'),
  sha1: hashed('sha1'),
  hash: (name, value) => hashed(name)(value),
  uniqid: () => randomBytes(7).toString('hex').slice(0, 13),
  bin2hex: (value) => Buffer.from(value, 'latin1').toString('hex'),
  random_bytes: (size) => randomBytes(size).toString('latin1'),
  rand: (from = 0, to = 2147483647) => from + Math.floor(Math.random() * (to - from + 1)),
  mt_rand: (from = 0, to = 2147483647) => from + Math.floor(Math.random() * (to - from + 1)),
  random_int: (from, to) => from + Math.floor(Math.random() * (to - from + 1)),
  base64_encode: (value) => Buffer.from(text(value)).toString('base64'),
  base64_decode: (value) => Buffer.from(text(value), 'base64').toString(),
  urlencode: (value) => encodeURIComponent(text(value)).replaceAll('%20', '+'),
  abs: (value) => Math.abs(number(value)),
  round: (value, digits = 0) => Math.round(number(value) * 10 ** digits) / 10 ** digits,
  floor: (value) => Math.floor(number(value)),
  ceil: (value) => Math.ceil(number(value)),
  sqrt: (value) => Math.sqrt(number(value)),
  pow: (a, b) => number(a) ** number(b),
  intdiv: (a, b) => Math.trunc(a / b),
  max: (...all) =>
    (all[0] instanceof PhpArray ? [...all[0].values()] : all).reduce((a, b) => (compared(b, a) > 0 ? b : a)),
  min: (...all) =>
    (all[0] instanceof PhpArray ? [...all[0].values()] : all).reduce((a, b) => (compared(b, a) < 0 ? b : a)),
  intval: (value) => Math.trunc(number(value)),
  floatval: number,
  strval: text,
  boolval: bool,
  is_null: (value) => value === null,
  is_numeric: isNumeric,
  is_string: (value) => typeof value === 'string',
  is_array: (value) => value instanceof PhpArray,
  is_int: Number.isInteger,
  is_bool: (value) => typeof value === 'boolean',
  is_object: (value) => typeof value === 'object' && value !== null && !(value instanceof PhpArray),
  function_exists(name) {
    return typeof this.php.functions[name.toLowerCase()] === 'function';
  },
  class_exists(name) {
    return this.php.classes.has(name.toLowerCase());
  },
  extension_loaded: (name) => /^(?:json|mysqli|pdo|pdo_mysql|redis)$/.test(name),
  count: (value) => (value instanceof PhpArray ? value.size : (value?.num_rows ?? 1)),
  sizeof: (value) => value.size,
  in_array: (value, all) => [...all.values()].some((one) => same(one, value)),
  array_key_exists: (key, all) => all.has(keyOf(key)),
  array_search: (value, all) => [...all].find(([, one]) => same(one, value))?.[0] ?? false,
  array_keys: (all) => list([...all.keys()]),
  array_values: (all) => list([...all.values()]),
  array_reverse: (all) => list([...all.values()].reverse()),
  array_unique: (all) =>
    array([...all].filter(([, one], at, whole) => whole.findIndex(([, other]) => same(one, other)) === at)),
  array_merge: (...all) =>
    array(all.flatMap((one) => [...one].map(([key, value]) => [typeof key === 'number' ? undefined : key, value]))),
  array_slice: (all, from, size) => list([...all.values()].slice(from, size === undefined ? undefined : from + size)),
  array_sum: (all) => [...all.values()].reduce((sum, one) => sum + number(one), 0),
  array_combine: (keys, values) => array([...keys.values()].map((key, at) => [key, [...values.values()][at]])),
  array_column: (all, key) => list([...all.values()].map((one) => one.get(keyOf(key)))),
  range: (from, to, step = 1) =>
    list(
      Array.from(
        { length: Math.floor(Math.abs(to - from) / step) + 1 },
        (_, at) => from + (to < from ? -at : at) * step,
      ),
    ),
  array_rand: (all) => [...all.keys()][Math.floor(Math.random() * all.size)],
  array_map(work, all) {
    return array([...all].map(([key, value]) => [key, this.php.run(work, [value])]));
  },
  array_filter(all, work) {
    return array([...all].filter(([, value]) => bool(work ? this.php.run(work, [value]) : value)));
  },
  array_push: (place, ...more) => {
    const all = place.get();
    for (const one of more) all.push(one);
    return all.size;
  },
  array_pop: (place) => {
    const all = [...place.get()];
    const last = all.pop();
    place.set(array(all));
    return last?.[1] ?? null;
  },
  array_shift: (place) => {
    const [first, ...rest] = place.get().values();
    place.set(list(rest));
    return first ?? null;
  },
  array_unshift: (place, ...more) => place.set(list([...more, ...place.get().values()])).size,
  end: (place) => [...place.get().values()].at(-1) ?? false,
  reset: (place) => [...place.get().values()][0] ?? false,
  sort: sorts(([, a], [, b]) => compared(a, b)),
  rsort: sorts(([, a], [, b]) => compared(b, a)),
  usort: sorts(([, a], [, b], work) => work(a, b)),
  asort: sorts(([, a], [, b]) => compared(a, b), true),
  arsort: sorts(([, a], [, b]) => compared(b, a), true),
  ksort: sorts(([a], [b]) => compared(a, b), true),
  krsort: sorts(([a], [b]) => compared(b, a), true),
  shuffle: sorts(() => Math.random() - 0.5),
  print_r(value, isKept) {
    return isKept ? printed(value) : this.php.echo(printed(value)) && true;
  },
  var_dump(...all) {
    this.php.echo(all.map((one) => dumped(one)).join(''));
  },
  ...curl.functions,
  mysqli_connect(...given) {
    const connection = this.php.make('mysqli', given);
    return connection.connect_errno === 0 && connection;
  },
  mysqli_report(flags) {
    this.php.classes.get('mysqli').throws = (flags & 2) !== 0;
    return true;
  },
  ...Object.fromEntries(
    ['query', 'select_db', 'real_escape_string', 'set_charset', 'close'].map((name) => [
      `mysqli_${name}`,
      (connection, ...given) => connection[name](...given),
    ]),
  ),
  ...Object.fromEntries(
    ['fetch_assoc', 'fetch_row', 'fetch_array', 'fetch_object', 'fetch_all'].map((name) => [
      `mysqli_${name}`,
      (result, ...given) => result[name](...given),
    ]),
  ),
  mysqli_insert_id: (connection) => connection.insert_id ?? 0,
  mysqli_affected_rows: (connection) => connection.affected_rows ?? 0,
  mysqli_num_rows: (result) => result.num_rows,
  mysqli_connect_error() {
    return this.php.classes.get('mysqli').latest?.connect_error ?? null;
  },
  mysqli_connect_errno() {
    return this.php.classes.get('mysqli').latest?.connect_errno ?? 0;
  },
  mysqli_error: (connection) => connection.error ?? '',
};
