// Matches the names of file servers and jump hosts, which a script logs in to but which aren't in its swarm. `lb` and
// `storage` are left out, as they are often nodes.
import { roleByName } from '../pages/roles';
import { functionsIn, longLogin, normalizedCommands } from './script-text';

const ofServer = /(?<![a-z])(?:bastion|jump|nas|nfs)(?:box|host|server|srv)?(?![a-z])/i;

const isNodeName = (name: string): boolean => /client|node/i.test(name) || roleByName(name) !== undefined;

/** Returns true if a machine or variable is named like a file server or jump host. */
export const isServerName = (name: string): boolean => ofServer.test(name) && !isNodeName(name);

/** Matches commands that need or query a swarm. Also matches `$@` and `$1`, which could hold any command. */
const ofSwarm =
  /\bdocker (?:\S+ )*?(?:config|info|node|secret|service|stack|swarm|network .*overlay)\b|\$\{?(?:[@*1-9]|cmd\b|command\b|\w*join)/i;

/** Matches text after which a name refers to a node or a Docker engine, such as `docker node` or `DOCKER_HOST=`. */
const asNode = /\bdocker node |\bnode(?:\.hostname ?[=!])?=|\bpins=|DOCKER_HOST=|\bdocker (?:-H|--host|context)\b/;

/** Matches an interactive ssh login and the lines typed into it. */
const session = /^[ \t]*ssh (?:-\S+ (?:\S+ )?)*\S+$(?:\n(?![ \t]*(?:exit|logout|ssh)\b).*)*/gm;

/** Matches an ssh line that runs a script, with the indented lines of that inlined script. */
const withCalled = /^( *)ssh .*\.sh\b.*(?:\n(?:\1 .*|$))*/gm;

/** Matches a variable that is set to a single machine, optionally with a user or as a default value. */
const ofOneMachine = /\b(\w+)=(["']?)(?:\$\{\w+:?-)?(?:\w+@)?([\w.-]+)\}?\2(?![^\s;])/g;

const wordsIn = (text: string): readonly string[] => text.split(/[^\w.-]+|(?<=:)-/);

/**
 * Returns a machine's names plus the variables that are set to one of them, directly, through other variables or in a
 * loop.
 */
function withVariables(names: readonly string[], script: string): ReadonlySet<string> {
  const all = new Set(names);
  const settings = [
    ...script.matchAll(/\b(\w+)(?:\+?=|(?<=\bfor \w+) in )(\([^)]*|"[^"\n]*|'[^'\n]*|(?<= )[^;\n]*|\S*)/g),
  ];
  for (const known of all)
    for (const [, variable, value] of settings)
      if (!/^["']?\$\(/.test(value!) && wordsIn(value!).includes(known)) all.add(variable!);
  return all;
}

/**
 * Returns true if the machine with these names isn't a node: its name or variable suggests a server, and the script
 * runs no swarm commands on it.
 */
export function isServerOutsideSwarm(names: readonly string[], text: string): boolean {
  const script = normalizedCommands(text);
  const own = [...script.matchAll(ofOneMachine)].flatMap(([, variable, , value]) =>
    names.includes(value!) ? variable! : [],
  );
  if (![...names, ...own].some(isServerName)) return false;
  const aliases = withVariables(names, script);
  const has = (part: string) => wordsIn(part).some((word) => aliases.has(word));
  // Treat the machine as a node if the script computes its name, which could then be used anywhere.
  if (!has(script) || [...aliases].some(isNodeName)) return false;
  const swarmFunctions = functionsIn(script).flatMap(([body, , name]) => (ofSwarm.test(body) ? name! : []));
  const commands = [longLogin, session, withCalled, /.+/g].flatMap((form) => script.match(form) ?? []);
  return !commands.some((command) => {
    const [line = ''] = command.split('\n');
    if (asNode.test(line) && has(line.slice(line.search(asNode)))) return true;
    // Ignore names after `docker`, which belong to an image or a mount, and variable assignments, which aren't
    // commands.
    const [login = ''] = line.replace(/^\s*(?:\w+ )?\w+=(?!"?\$\().*/, '').split(/\bdocker /);
    return has(login) && (ofSwarm.test(command) || wordsIn(login).some((word) => swarmFunctions.includes(word)));
  });
}
