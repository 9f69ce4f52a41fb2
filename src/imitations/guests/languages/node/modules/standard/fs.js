/* Node's `fs` module, on the container's file system. */
const EventEmitter = require('node:events');
const callbackify = require('./_callback');
const path = require('node:path');

const at = (name) => path.resolve(String(name));
const denied = ['EACCES', 13, 'permission denied'];
const fault = ([code, number, words], syscall, name) =>
  Object.assign(new Error(`${code}: ${words.toLowerCase()}, ${syscall} '${name}'`), {
    code,
    errno: -number,
    syscall,
    path: String(name),
  });
const missing = (syscall, name) =>
  fault(ask('denies', [at(name), 4]) ? denied : ['ENOENT', 2, 'no such file or directory'], syscall, name);
function check(refusal, syscall, name) {
  if (refusal) throw fault(refusal, syscall, name);
}
function readFileSync(name) {
  const text = ask('read', name === 0 ? '/dev/stdin' : at(name));
  if (text === null) throw missing('open', name);
  return text;
}
const writeFileSync = (name, text) => check(ask('write', [at(name), String(text)]), 'open', name);
const appendFileSync = (name, text) => writeFileSync(name, (ask('read', at(name)) ?? '') + text);
const existsSync = (name) => ask('exists', at(name));

function statSync(name, syscall = 'stat') {
  const found = ask('stat', at(name));
  if (!found) throw missing(syscall, name);
  const isFolder = (found.mode & 0x4000) !== 0;
  const mtime = new Date(found.time * 1000);
  return {
    mode: found.mode,
    size: found.size,
    mtime,
    mtimeMs: Number(mtime),
    isFile: () => !isFolder,
    isDirectory: () => isFolder,
  };
}

/** The file operations. Each is exported in three forms: synchronous, with a callback, and with a promise. */
const works = {
  readFile: readFileSync,
  writeFile: writeFileSync,
  appendFile: appendFileSync,
  mkdir: (name) => check(ask('folder', at(name)), 'mkdir', name),
  stat: (name) => statSync(name),
  access: (name, mode) => check(statSync(name, 'access') && ask('denies', [at(name), mode]) && denied, 'access', name),
  readdir: (name) => statSync(name, 'scandir') && ask('list', at(name)).sort(),
  unlink: (name) => check(statSync(name, 'unlink') && ask('remove', at(name)), 'unlink', name),
};

/** Returns a stream that emits the whole file as one chunk. */
function createReadStream(name) {
  const stream = new EventEmitter();
  stream.pipe = (target) => {
    stream.on('data', (text) => target.write(text)).on('end', () => target.end?.());
    return target;
  };
  setTimeout(() => {
    let text;
    try {
      text = readFileSync(name);
    } catch (error) {
      if (stream.emit('error', error)) return;
      throw error;
    }
    stream.emit('open');
    stream.emit('data', text);
    stream.emit('end');
    stream.emit('close');
  });
  return stream;
}

module.exports = { createReadStream, existsSync, constants: { F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4 }, promises: {} };
for (const [name, work] of Object.entries(works)) {
  module.exports[`${name}Sync`] = work;
  module.exports[name] = callbackify(work);
  module.exports.promises[name] = async (...values) => work(...values);
}
