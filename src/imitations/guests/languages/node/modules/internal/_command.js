/* Runs a command that takes no time, such as `hostname`: a line for the shell, or a program with its words. */
module.exports = (command, more = {}) => {
  const told = ask('at once', {
    ...(Array.isArray(command) ? { argv: command } : { shell: command, argv: [] }),
    ...more,
  });
  // The image may have programs that the simulation doesn't list.
  if (told && !told.missing && told.status !== 127) return told;
  ask('lacks', 'commands that take time');
  throw new TypeError(`the simulation can't run ${command} for a program`);
};
