/* Node's `dns` module, which uses the container's resolver. */
const { isIP } = require('node:net');
const callbackify = require('./_callback');

function addressesOf(name, syscall) {
  const found = isIP(name) ? [name] : ask('addresses', name);
  if (found.length > 0) return found;
  throw Object.assign(new Error(`${syscall} ENOTFOUND ${name}`), { code: 'ENOTFOUND', syscall, hostname: name });
}

async function lookup(name, options) {
  const all = addressesOf(name, 'getaddrinfo').map((address) => ({ address, family: 4 }));
  return options?.all ? all : all[0];
}

const resolve4 = async (name) => addressesOf(name, 'queryA');

async function resolve(name, type = 'A') {
  if (type !== 'A') ask('lacks', `records of type ${type}`);
  return resolve4(name);
}

module.exports = {
  lookup: callbackify(lookup, (found) => (Array.isArray(found) ? [found] : [found.address, found.family])),
  resolve: callbackify(resolve),
  resolve4: callbackify(resolve4),
  setDefaultResultOrder() {},
  promises: { lookup, resolve, resolve4 },
};
