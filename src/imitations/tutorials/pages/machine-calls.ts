// Calls of the tools that lead to other machines. Their names also stand in paths, and are those of users, packages and services.

/** `docker-machine`, `multipass` or `vagrant` with a command, or in an alias. */
export const callsMachineTool =
  /(?<![\w.-])(?:(?:docker-machine|multipass)(?:(?:\.exe)? +[-a-z$"\\]|(?<==["']?[\w-]+))|vagrant(?:\.exe)? +(?:destroy|halt|provision|reload|resume|scp|ssh|status|suspend|up)\b)/;

/** `ssh`, a script around it, or an engine's address with it. `ufw allow ssh`, `/etc/ssh` and `ssh-keygen` stay on their machine. */
export const callsSsh =
  /\bssh(?![\w/]|-(?:add|agent|copy-id|ed25519|key\w*|rsa)\b)(?<!(?:\.|\/(?:etc|init\.d)\/|\b(?:allow|enable|limit|reload|(?:re)?start|service|status|stop) |\binstall [\w -]{0,200})ssh)/;

export const callsOthers = new RegExp(`${callsMachineTool.source}|${callsSsh.source}`);
