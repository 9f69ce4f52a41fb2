// Detects calls of tools that reach other machines. Their names also appear in paths and as names of users, packages
// and services, which mustn't match.

/** Matches `docker-machine`, `multipass` or `vagrant` with a subcommand, or in an alias. */
export const callsMachineTool =
  /(?<![\w.-])(?:(?:docker-machine|multipass)(?:(?:\.exe)? +[-a-z$"\\]|(?<==["']?[\w-]+))|vagrant(?:\.exe)? +(?:destroy|halt|provision|reload|resume|scp|ssh|status|suspend|up)\b)/;

/**
 * Matches `ssh`, a wrapper script or an ssh:// engine address, but not the local `ufw allow ssh`, `/etc/ssh` and
 * `ssh-keygen`.
 */
export const callsSsh =
  /\bssh(?![\w/]|-(?:add|agent|copy-id|ed25519|key\w*|rsa)\b)(?<!(?:\.|\/(?:etc|init\.d)\/|\b(?:allow|enable|limit|reload|(?:re)?start|service|status|stop) |\binstall [\w -]{0,200})ssh)/;

export const callsOthers = new RegExp(`${callsMachineTool.source}|${callsSsh.source}`);
