import type { Expected } from './expected';
import { keptHere } from './one-machine';
import {
  commandsOf,
  declared,
  fromFirstService,
  functionsIn,
  inCalledOrder,
  longLogin,
  onWorkers,
} from './script-text';

/** A line that makes a new swarm in any case, on this machine or on one that the script logs in to, also through a function that shows it. */
const makes =
  /^(?:(?:if|sudo|run\w*|step|show|exe\w*|cmd|ssh (?:-\S+ )*\S+) +["']?|\w+ +["'])*docker (?:(?:-H|--host)[ =]\S+ )*swarm init\b/m;

/** Commands with which a script finds out whether there is a swarm. */
const asks = /\b(?:info|node (?:ls|list|inspect))\b.*(?:Swarm|\|\||&&|> ?\/dev\/null|; ?then)/;

/** A branch of `if` that makes a swarm, and then networks, secrets or configs. */
const prepares =
  /\b(?:then|else)\n(?:.*\n){0,3}?([ \t]+)(?:sudo )?docker swarm init\b.*\n(?:(?:\1.*)?\n){0,12}?\1.*\bdocker (?:config|network|secret) create /;

/** A branch in which a script fails, or asks what to do, because there is a swarm already. */
const refuses = /^\s*if [^\n!]*\bactive\b[^\n!]*\n(?:(?![ \t]*fi\b).*\n){0,8}?[ \t]*(?:exit [1-9]|(?:fatal|read)\b)/m;

/** A line that lets another machine join, also with a command that the script keeps in a variable or a file. */
const joinsOthers =
  /\b(?:p?ssh\w*\}?"? |multipass exec |docker (?:-H|--host|--context|exec )|DOCKER_HOST=).*(?:\bswarm join |\$\(cat \S*join|\$\{?\w*join(?:_?c(?:m|omman)d)?\b)|\bexport DOCKER_HOST=["']?(?:ssh|tcp):[\s\S]*\bswarm join /i;

/** Whether the commands that `scriptOf` gives let other machines join. */
export const letsOthersJoin = (script: string): boolean => joinsOthers.test(script);

/** Whether a script's logins let machines leave, and pass on no manager's work and no other command. */
export function dismissesOthers(script: string): boolean {
  const logins = [script.match(/\bssh\w*.*/gi), script.match(longLogin)].join();
  return (
    logins.includes('swarm leave') &&
    !/\bdocker (?:config|network|node|secret|service|stack)\b|join-token|\$\{?(?:[@*2-9]|cmd|command)/i.test(logins)
  );
}

/** A branch of `case` for one of a script's tasks, or for a point of its menu. */
const task = /^[ \t]*["']?-*(?:init|create|setup|deploy|status|up|start|1)\b[^()\n]*\)/m;

/** The beginning of a script without the functions that it doesn't call. */
function withoutUncalled(script: string): string {
  const words = script.split(/[^\w-]+/);
  return script.replace(declared, (whole, _, name: string) =>
    words.indexOf(name) < words.lastIndexOf(name) ? whole : '',
  );
}

/** A branch of `case`, with its patterns. */
const branch = /^[ \t]*((?:["']?[\w-]+["']? *\| *)*["']?[\w-]+["']?)\)((?:(?!;;)[\s\S])*)/gm;

/** Whether one of `words` picks a branch of `case` that makes a swarm, itself or in a function. */
function picksInit(script: string, words: readonly string[]): boolean {
  const functions = functionsIn(script);
  const makers = new Set<string>();
  const makesOne = (text: string) =>
    text.includes('swarm init') || text.split(/[^\w-]+/).some((word) => makers.has(word));
  // A function may call one that stands further down.
  for (const [whole, , name] of [...functions, ...functions.toReversed()]) if (makesOne(whole)) makers.add(name!);
  return [...script.matchAll(branch)].some(
    ([, patterns = '', commands = '']) =>
      patterns.split(/[^\w-]+/).some((pattern) => pattern !== '' && words.includes(pattern)) && makesOne(commands),
  );
}

/** A branch that a script takes for its first argument, without another one. */
const forArgument = /^if .*\$\{?1\b.*\n(?:(?!fi\b|el(?:se|if)\b).*\n){0,40}fi\b|^(?:if )?\[.*\$\{?1\b.*/gm;

/** A command of the script's own machine that fails without a swarm. */
const usesSwarm = /^(?:[^\s|][^|\n]*\| *)?(?:sudo )?docker (?:(?:config|secret|service) create|stack deploy) /m;

/** Whether a script makes its swarm itself. `words`: its arguments. */
export function makesSwarm(text: string, words: readonly string[] = []): boolean {
  const all = commandsOf(text);
  // `--force-new-cluster` mends a swarm, unless the script goes on to build one.
  const builds = joinsOthers.test(all) && !/\bnode (?:rm|demote)\b/.test(all);
  const script = builds ? all : all.replace(/^.*--force-new-cluster.*/gm, '');
  const first = /^(?!.*\bdocker (?:container )?(?:exec\b|run .*\bdockerd\b)).*\bswarm init\b/m.exec(script);
  if (!first) return false;
  const before = script.slice(0, first.index);
  if (!task.test(script) && refuses.test(before)) return true;
  // A trap leaves the swarm only afterwards, and a branch for an argument that ends the script never comes to the rest.
  const passed = before
    .replace(/^[ \t]*trap .*/gm, '')
    .replace(forArgument, (one) => (/\bexit\b/.test(one) ? '' : one));
  if (withoutUncalled(passed).includes('swarm leave')) return false;
  // A machine that leaves the script's swarm makes a second one.
  if (/\bssh .*\bswarm leave\b/.test(first[0]) && usesSwarm.test(before.replace(longLogin, ''))) return false;
  // A script with several tasks may have been called for another one.
  const given = [...words, ...(script.match(/(?<=\.sh"? +)\S+/g) ?? [])];
  const isCalled =
    !task.test(script) || given.some((word) => /^-*(?:init|create|setup)/.test(word)) || picksInit(script, given);
  // One that asks first takes any swarm, unless it lets its own machines join, or makes the swarm on another one.
  const hasOthers =
    joinsOthers.test(script) || (/\bssh /.test(script) && /="?\$\(.*join-token|\bssh .*swarm init/.test(script));
  const takesAny = asks.test(script.slice(0, first.index + first[0].length)) && !hasOthers && !prepares.test(script);
  return makes.test(first[0]) || (!takesAny && isCalled);
}

/** Whether a script may have a `swarm init` that must succeed. */
export const needsInit = (script: string): boolean =>
  script !== '' && !/\bswarm init\b.*\|\| *(?:true|:|echo|log|warn)/.test(script);

/** A command for a node that isn't the first one, by its usual name. */
const ofOtherNode =
  /^(?:sudo )?docker node (?:inspect|promote|ps|update) (?:.* )?[\w-]*(?:worker[\w-]*|node-?0?[2-9]) *(?:$|[>|;&])/m;

/** Whether a script places tasks on workers or names some, and leaves it to its reader to let them join. */
export const lacksWorkers = (script: string): boolean =>
  !script.includes('swarm join ') &&
  !joinsOthers.test(script) &&
  (onWorkers.test(script) ||
    /^(?:sudo )?docker node promote [<[]/m.test(script) ||
    ofOtherNode.test(fromFirstService(script).replace(/ --role[ =]worker/g, '')));

/** Whether a script makes its swarm in containers alone, and asks its own engine for nothing that needs one. */
const isOfContainers = (script: string): boolean =>
  /\bdocker(?: container|[ -]compose)? exec .*\bswarm init\b/.test(script) &&
  !/^(?!.*\bexec\b).*\bdocker (?:swarm(?! leave)|node|service|stack|secret|config|network .*overlay)\b/m.test(script);

/** A line with which the script's own machine joins a swarm. */
const joinsItself = /^[ \t]*(?:(?:if|!|sudo) +)*docker swarm join /m;

/** Whether a script's own machine joins before it does a manager's work. One that does it afterwards only mends a lost membership. */
function joinsFirst(script: string): boolean {
  const at = script.search(joinsItself);
  return at >= 0 && !/^(?:sudo )?docker (?:node|service|stack) /m.test(script.slice(0, at));
}

/** Whether a script's first join brings a node back: the script lets it leave before, and takes it for a member. */
function rejoins(text: string): boolean {
  return [text, inCalledOrder(text)].some(leavesFirst);
}

function leavesFirst(script: string): boolean {
  const at = Math.max(0, script.search(/\bswarm join /));
  const before = withoutUncalled(script.slice(0, at));
  // A script may let the node leave only after its join has failed.
  const retries = /^.*(?:\|\||; *then\b)(?:.*\n){0,3}.*\bswarm leave\b/.test(script.slice(at));
  // A script that builds its swarm forces machines to leave, or hides that they are in none.
  const ofMember =
    /\bdocker node (?:demote|promote|rm|update)\b|\bnode ls\b.*\b[Dd]own\b|\bswarm leave["']? *(?:$|&&|;(?! *true))/m;
  return (retries || before.includes('swarm leave')) && !before.includes(';;') && ofMember.test(before);
}

/** The address that the shell's own machine advertises to its new swarm, where the script has a registry at it before. */
export function registryAddress(text: string): string | undefined {
  const script = commandsOf(text);
  const init = /^(?:sudo +)?docker swarm init .*--advertise-addr[ =](\d+(?:\.\d+){3})\b/m.exec(script);
  const before = script.slice(0, init?.index ?? 0);
  const isAway = before
    .match(/^(?:ssh \S+|exit)$/gm)
    ?.at(-1)
    ?.startsWith('ssh');
  return init && !isAway && before.includes(`push ${init[1]}:`) ? init[1] : undefined;
}

/** The address that a script gives its own machine, as in `admin=10.0.0.5`: others copy files to it, and no command logs in there. */
export function returnAddress(script: string): string | undefined {
  const [, name, address] =
    /^\s*((?:admin|control|local|my|this|workstation)\w*)=["']?(\d+(?:\.\d+){3})\b/im.exec(script) ?? [];
  const uses =
    (name && script.replace(/\bssh-(?:copy-id|keyscan) .*/g, '').match(new RegExp(`\\$\\{?${name}\\b[}"]*:?`, 'g'))) ||
    [];
  return uses.length > 0 && uses.every((use) => use.endsWith(':')) && !address!.startsWith('127.')
    ? address
    : undefined;
}

/** The machines of docker-machine to which a script gives a manager's commands. */
const machineManagers = (script: string): readonly string[] =>
  script
    .split(/\bdocker-machine (?:env|ssh) +["']?/)
    .slice(1)
    .flatMap((part) => (/\bdocker (?:config|node|secret|service|stack)\b/.test(part) && /^[\w.-]+/.exec(part)) || []);

/** Whether a script creates its machines and their swarm in one go. Others may expect the machines of an earlier run. */
export const createsAll = (script: string): boolean =>
  /^\s*docker-machine (?:-\S+ )*create\b[\s\S]*\bswarm init\b/m.test(script) &&
  !task.test(script) &&
  !/\bif .*\$\{?1\b/.test(script);

/** The machines that a script expects at its beginning, and a note for its reader. */
export function fittedTo(text: string, wanted: Expected): Expected & { readonly note?: string } {
  const script = commandsOf(text);
  const { nodes, init } = wanted.swarm;
  if (wanted.host !== undefined) return wanted;
  const creates = /\bdocker-machine (?:-\S+ )*create\b|\bmultipass launch\b|\bvagrant up\b/.test(script);
  // The addresses from 192.168.99.100 on are left to the machines that the script creates: tutorials name them.
  // So are the names, where it calls them as the simulation does.
  const name = (index: number) => (/\bswarm-[\d$]/.test(script) ? { name: `host-${index + 1}` } : {});
  const beside =
    creates && typeof nodes === 'number' && nodes < 100
      ? Array.from({ length: nodes }, (_, index) => ({ ...name(index), address: `192.168.99.${index + 1}` }))
      : undefined;
  const fitted = beside
    ? { ...wanted, swarm: { ...wanted.swarm, nodes: beside }, machine: beside[0]!.name ?? wanted.machine }
    : wanted;
  const { swarm } = fitted;
  // Several managers are a swarm that is there, and the user has asked for them.
  if (swarm.managers !== 1) return fitted;
  const staysHere = wanted.isOpen && keptHere(script);
  // The one machine has room for all that the usual three take.
  const room = staysHere && { cpus: 8, memoryGiB: 32 };
  if (init && makesSwarm(text, wanted.argv.slice(2))) {
    const note = creates ? {} : { note: 'This script makes its swarm itself: its machines begin without one' };
    return {
      ...fitted,
      swarm: { ...swarm, init: false, ...room },
      lacksWorkers: !creates && lacksWorkers(script),
      ...note,
    };
  }
  if (init && wanted.isOpen && isOfContainers(script)) return { ...fitted, swarm: { ...swarm, init: false } };
  if (init && staysHere) {
    const note = `This script expects its ${staysHere} on its own machine: the swarm has one node. --nodes 3 gives more`;
    return { ...wanted, swarm: { ...swarm, nodes: 1, ...room }, note };
  }
  if (!init || creates || typeof nodes !== 'number') return fitted;
  // A script that leaves the swarm and makes a new one needs free machines for its joins, too.
  const makesAnew = script.includes('swarm init');
  if (makesAnew && !(script.includes('swarm leave') && (joinsItself.test(script) || joinsOthers.test(script))))
    return fitted;
  // Only a manager shows a token.
  const leads = /^(?:sudo )?docker swarm join-token /m.test(script.slice(0, script.search(joinsItself)));
  if (!makesAnew && !leads && joinsFirst(script) && !/\bdocker-machine env\b|DOCKER_HOST=/.test(script)) {
    const machine = `swarm-${nodes + 1}`;
    const note = `This script joins a swarm: it runs on ${machine}, which is in none yet`;
    return { ...wanted, swarm: { ...swarm, nodes: nodes + 1, init: nodes }, machine, note };
  }
  if (!/\bswarm (?:join|init) /.test(script) && /\bdocker-machine (?:env|ip|ssh)\b/.test(script))
    return { ...wanted, machineManagers: machineManagers(script) };
  if (!makesAnew && joinsItself.test(script) && !joinsFirst(script) && !joinsOthers.test(script)) return wanted;
  // Containers may be the machines that join, unless a login does it.
  const mayJoinInside =
    /\bdocker (?:container )?exec\b/.test(script) && !/\bssh (?!.*\bexec\b).*\bswarm join /.test(script);
  if (!(/\bswarm join /.test(script) || joinsOthers.test(script)) || mayJoinInside) return wanted;
  if (!makesAnew && rejoins(script)) return wanted;
  const note = 'This script lets machines join: the others begin outside of the swarm';
  return { ...wanted, swarm: { ...swarm, managers: 1, init: 1 }, note };
}
