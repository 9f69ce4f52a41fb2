/* Node's `buffer` module: byte arrays and their encodings. */
const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const latin = (text) => Array.from(text, (sign) => sign.charCodeAt(0));

class Buffer extends Uint8Array {
  /** Old programs pass a string to the constructor. */
  constructor(given, ...more) {
    super(...(typeof given === 'string' ? [Buffer.from(given, ...more)] : [given, ...more]));
  }

  static from(given, form = 'utf8') {
    if (typeof given !== 'string') return new Buffer(given);
    if (form === 'hex') return new Buffer((given.match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16)));
    if (form === 'latin1' || form === 'binary') return new Buffer(latin(given));
    if (!/^base64/.test(form)) return new Buffer(latin(unescape(encodeURIComponent(given))));
    const bits = Array.from(
      given.replace(/[-_]/g, (sign) => (sign === '-' ? '+' : '/')).replace(/[^\w+/]/g, ''),
      (sign) => digits.indexOf(sign).toString(2).padStart(6, '0'),
    ).join('');
    return new Buffer((bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2)));
  }

  static alloc = (size, fill = 0) => new Buffer(size).fill(typeof fill === 'string' ? fill.charCodeAt(0) : fill);
  static concat = (all) => new Buffer(all.flatMap((one) => [...one]));
  static byteLength = (text) => Buffer.from(text).length;
  static isBuffer = (value) => value instanceof Buffer;

  toString(form = 'utf8') {
    const bytes = Array.from(this);
    if (form === 'hex') return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
    const text = bytes.map((byte) => String.fromCharCode(byte)).join('');
    if (form === 'latin1' || form === 'binary') return text;
    if (!/^base64/.test(form)) return decodeURIComponent(escape(text));
    const bits = bytes.map((byte) => byte.toString(2).padStart(8, '0')).join('');
    const signs = (bits.match(/.{1,6}/g) ?? []).map((six) => digits[Number.parseInt(six.padEnd(6, '0'), 2)]).join('');
    if (form === 'base64url') return signs.replaceAll('+', '-').replaceAll('/', '_');
    return signs.padEnd(Math.ceil(signs.length / 4) * 4, '=');
  }

  toJSON() {
    return { type: 'Buffer', data: Array.from(this) };
  }
}

module.exports = { Buffer };
