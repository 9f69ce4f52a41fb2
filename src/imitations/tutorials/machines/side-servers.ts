// A script also logs in to servers that stand beside its swarm: for files, or as a way in. Names such as `lb` and `storage` are often nodes.
import { roleByName } from '../pages/roles';
import { commandsOf, functionsIn, longLogin } from './script-text';

const ofServer = /(?<![a-z])(?:bastion|jump|nas|nfs)(?:box|host|server|srv)?(?![a-z])/i;

const isNodeName = (name: string): boolean => /client|node/i.test(name) || roleByName(name) !== undefined;

/** Whether the name of a machine or variable calls it such a server. */
export const isServerName = (name: string): boolean => ofServer.test(name) && !isNodeName(name);

/** Commands that need a swarm or ask for one, and the arguments of a function, which may be any command. */
const ofSwarm =
  /\bdocker (?:\S+ )*?(?:config|info|node|secret|service|stack|swarm|network .*overlay)\b|\$\{?(?:[@*1-9]|cmd\b|command\b|\w*join)/i;

/** Words in front of a name that make it a node, or an engine for later commands. */
const asNode = /\bdocker node |\bnode(?:\.hostname ?[=!])?=|\bpins=|DOCKER_HOST=|\bdocker (?:-H|--host|context)\b/;

/** A login without a command, and the lines that are typed there. */
const session = /^[ \t]*ssh (?:-\S+ (?:\S+ )?)*\S+$(?:\n(?![ \t]*(?:exit|logout|ssh)\b).*)*/gm;

/** A line with the indented ones behind it, which have the scripts that it calls. */
const withCalled = /^( *)ssh .*\.sh\b.*(?:\n(?:\1 .*|$))*/gm;

/** A variable that gets one machine and nothing else, also with a user or as its default. */
const ofOneMachine = /\b(\w+)=(["']?)(?:\$\{\w+:?-)?(?:\w+@)?([\w.-]+)\}?\2(?![^\s;])/g;

const wordsIn = (text: string): readonly string[] => text.split(/[^\w.-]+|(?<=:)-/);

/** The names of a machine, with the variables that get one of them, also through other variables or in a loop. */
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

/** Whether the machine of these `names` isn't a node: its name or its variable says so, and the script gives it no work of a swarm. */
export function standsBeside(names: readonly string[], text: string): boolean {
  const script = commandsOf(text);
  const own = [...script.matchAll(ofOneMachine)].flatMap(([, variable, , value]) =>
    names.includes(value!) ? variable! : [],
  );
  if (![...names, ...own].some(isServerName)) return false;
  const aliases = withVariables(names, script);
  const has = (part: string) => wordsIn(part).some((word) => aliases.has(word));
  // A script that computes the name may use it anywhere.
  if (!has(script) || [...aliases].some(isNodeName)) return false;
  const swarmFunctions = functionsIn(script).flatMap(([body, , name]) => (ofSwarm.test(body) ? name! : []));
  const commands = [longLogin, session, withCalled, /.+/g].flatMap((form) => script.match(form) ?? []);
  return !commands.some((command) => {
    const [line = ''] = command.split('\n');
    if (asNode.test(line) && has(line.slice(line.search(asNode)))) return true;
    // A name behind `docker` is that of an image or a mount, and the default of a variable isn't a command.
    const [login = ''] = line.replace(/^\s*(?:\w+ )?\w+=(?!"?\$\().*/, '').split(/\bdocker /);
    return has(login) && (ofSwarm.test(command) || wordsIn(login).some((word) => swarmFunctions.includes(word)));
  });
}
