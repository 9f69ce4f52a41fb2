/* Node's `child_process` module, for commands that finish at once. */
const { Buffer } = require('node:buffer');
const ran = require('./_command');

const failure = (command, { status, err }) =>
  Object.assign(new Error(`Command failed: ${[command].flat().join(' ')}\n${err}`), { status, code: status });

function atOnce(command, { encoding, input, env, cwd, stdio } = {}) {
  const told = ran(command, { input, env, cwd, shown: stdio === 'inherit' ? [1, 2] : [] });
  if (stdio === undefined) process.stderr.write(told.err);
  if (told.status !== 0) throw failure(command, told);
  return encoding ? told.out : Buffer.from(told.out);
}

function exec(command, ...rest) {
  const { env, cwd } = Object(rest[0]);
  const told = ran(command, { env, cwd });
  const done = rest.find((one) => typeof one === 'function');
  if (done) setTimeout(done, 1, told.status === 0 ? null : failure(command, told), told.out, told.err);
}
exec.promised = (command, options) =>
  new Promise((done, fail) =>
    exec(command, options, (error, stdout, stderr) => (error ? fail(error) : done({ stdout, stderr }))),
  );

module.exports = {
  exec,
  execSync: atOnce,
  execFileSync: (file, words = [], options = undefined) => atOnce([file, ...words], options),
};
