/* Runs a command that finishes at once, such as `hostname`. `command` is a shell line or an array of arguments. */
module.exports = (command, more = {}) => {
  const told = ask('at once', {
    ...(Array.isArray(command) ? { argv: command } : { shell: command, argv: [] }),
    ...more,
  });
  // A missing command is treated as unsimulated, because the real image may have programs that the simulation doesn't
  // list.
  if (told && !told.missing && told.status !== 127) return told;
  ask('lacks', 'commands that take time');
  throw new TypeError(`the simulation can't run ${command} for a program`);
};
