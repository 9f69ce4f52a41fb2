/* Node's `crypto` module: hashes and random values. */
const { Buffer } = require('node:buffer');

const randomBytes = (size) => Buffer.from(Array.from({ length: size }, () => Math.floor(Math.random() * 256)));
const shown = (bytes, form) => (form ? bytes.toString(form) : bytes);

module.exports = {
  randomBytes,
  randomInt: (from, to = 0) => Math.min(from, to) + Math.floor(Math.random() * Math.abs(to - from)),
  randomUUID: () =>
    randomBytes(16)
      .toString('hex')
      .replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12})$/, '$1-$2-4$3-a$4-$5'),
  createHash(name) {
    const parts = [];
    const hash = {
      update(part) {
        parts.push(Buffer.from(part));
        return hash;
      },
      digest: (form) => shown(Buffer.from(ask('hash', [name, Buffer.concat(parts).toString('hex')]), 'hex'), form),
    };
    return hash;
  },
};
