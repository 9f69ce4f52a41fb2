/* The `bcryptjs` package. The host computes the password hashes, which would be too slow in the interpreter. */
const { randomBytes } = require('node:crypto');

const genSaltSync = (rounds = 10) =>
  `$2b$${String(Math.max(4, rounds)).padStart(2, '0')}$${randomBytes(16).toString('base64').slice(0, 21).replaceAll('+', '.')}.`;

function hashSync(password, salt = 10) {
  if (typeof password !== 'string') throw new Error(`Illegal arguments: ${typeof password}, ${typeof salt}`);
  const hash = ask('bcrypt', [password, typeof salt === 'number' ? genSaltSync(salt) : salt]);
  if (hash) return hash;
  ask('lacks', 'bcrypt');
  throw new Error('The simulation takes salts with up to 12 rounds');
}

const compareSync = (password, hash) => hash.length === 60 && hashSync(password, hash) === hash;

/** Makes an asynchronous version of a function, which takes a callback or returns a promise. */
const later =
  (work) =>
  (...given) => {
    const done = typeof given.at(-1) === 'function' ? given.pop() : undefined;
    const result = Promise.resolve().then(() => work(...given));
    return done ? void result.then((value) => done(null, value), done) : result;
  };

module.exports = {
  ...{ genSaltSync, hashSync, compareSync },
  ...{ genSalt: later(genSaltSync), hash: later(hashSync), compare: later(compareSync) },
};
