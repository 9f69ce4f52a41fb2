import type { Program } from '../../simulation/unix';
import { call, derive } from '../../simulation/unix/run-command';

const text = `A shell with docker in it, for which nothing must be installed.

  docker            the whole command; docker --help, docker service create --help
  docker-compose    containers of one machine from a docker-compose.yml
  docker-machine    the machines of the simulated swarm: ls, ip, env, ssh, create, rm
  vagrant           further machines from a Vagrantfile: up, ssh, halt, destroy
  drill dig nslookup host
                    ask for names; drill @CONTAINER NAME asks the resolver of a container
  curl wget         ask services: curl swarm-1:8080
  nano vi           open a file in a tab of VS Code
  watch history clear alias which

and the usual text tools: grep sed awk sort head tail jq ...
Files are those of this machine. Other programs of it are not run here.

Keys: Tab completes commands, options and names; Ctrl-R searches what was typed before; Ctrl-C stops.
`;

/** Implements `help` and `man` by running the named command with `--help`. */
export const help: Program = function* (process) {
  const words = process.argv.slice(1).filter((word) => !/^\d$/.test(word));
  if (words.length === 0) {
    process.stdout(process.argv[0] === 'man' ? 'What manual page do you want?\n' : text);
    return process.argv[0] === 'man' ? 1 : 0;
  }
  // The manual pages of subcommands have names such as docker-service-create.
  const [first = '', ...rest] = words;
  const names = process.hasTool(first) ? [first] : first.split('-');
  if (!process.hasTool(names[0]!)) {
    process.stderr(`No manual entry for ${words.join(' ')}\n`);
    return 16;
  }
  return yield* call(derive(process, { argv: [...names, ...rest, '--help'] }));
};

/** Implements `clear`, which empties the screen and the scrollback. */
export const clear: Program = ({ stdout }) => {
  stdout('\x1b[H\x1b[2J\x1b[3J');
  return 0;
};
