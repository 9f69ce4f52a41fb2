import type { Expected } from './expected';
import { expectedOnOwnMachine } from './one-machine';
import {
  fromFirstService,
  functionsIn,
  inCalledOrder,
  longLogin,
  normalizedCommands,
  shellFunctionPattern,
  workerOnlyConstraint,
} from './script-text';

/** Matches an unconditional `docker swarm init`, whether it runs locally, over ssh or through a wrapper function. */
const makes =
  /^(?:(?:if|sudo|run\w*|step|show|exe\w*|cmd|ssh (?:-\S+ )*\S+) +["']?|\w+ +["'])*docker (?:(?:-H|--host)[ =]\S+ )*swarm init\b/m;

/** Matches commands that test whether a swarm exists. */
const asks = /\b(?:info|node (?:ls|list|inspect))\b.*(?:Swarm|\|\||&&|> ?\/dev\/null|; ?then)/;

/** Matches an `if` branch that creates a swarm and then networks, secrets or configs. */
const prepares =
  /\b(?:then|else)\n(?:.*\n){0,3}?([ \t]+)(?:sudo )?docker swarm init\b.*\n(?:(?:\1.*)?\n){0,12}?\1.*\bdocker (?:config|network|secret) create /;

/** Matches a branch in which a script fails, or asks what to do, because a swarm already exists. */
const refuses = /^\s*if [^\n!]*\bactive\b[^\n!]*\n(?:(?![ \t]*fi\b).*\n){0,8}?[ \t]*(?:exit [1-9]|(?:fatal|read)\b)/m;

/**
 * Matches a line that joins another machine to the swarm, even if the join command is stored in a variable or a file.
 */
const joinsOthers =
  /\b(?:p?ssh\w*\}?"? |multipass exec |docker (?:-H|--host|--context|exec )|DOCKER_HOST=).*(?:\bswarm join |\$\(cat \S*join|\$\{?\w*join(?:_?c(?:m|omman)d)?\b)|\bexport DOCKER_HOST=["']?(?:ssh|tcp):[\s\S]*\bswarm join /i;

/** Returns true if a script, as returned by `readScriptWithCalls`, joins other machines to the swarm. */
export const letsOthersJoin = (script: string): boolean => joinsOthers.test(script);

/**
 * Returns true if a script logs in to machines to make them leave the swarm, and runs no manager commands or forwarded
 * commands there.
 */
export function dismissesOthers(script: string): boolean {
  const logins = [script.match(/\bssh\w*.*/gi), script.match(longLogin)].join();
  return (
    logins.includes('swarm leave') &&
    !/\bdocker (?:config|network|node|secret|service|stack)\b|join-token|\$\{?(?:[@*2-9]|cmd|command)/i.test(logins)
  );
}

/** Matches a `case` branch for one of a script's subcommands or menu items. */
const task = /^[ \t]*["']?-*(?:init|create|setup|deploy|status|up|start|1)\b[^()\n]*\)/m;

/** Removes the functions that are never called from a part of a script. */
function withoutUncalled(script: string): string {
  const words = script.split(/[^\w-]+/);
  return script.replace(shellFunctionPattern, (whole, _, name: string) =>
    words.indexOf(name) < words.lastIndexOf(name) ? whole : '',
  );
}

/** Matches a `case` branch, capturing its patterns and its commands. */
const branch = /^[ \t]*((?:["']?[\w-]+["']? *\| *)*["']?[\w-]+["']?)\)((?:(?!;;)[\s\S])*)/gm;

/** Returns true if one of `words` selects a `case` branch that creates a swarm, directly or through a function. */
function picksInit(script: string, words: readonly string[]): boolean {
  const functions = functionsIn(script);
  const makers = new Set<string>();
  const makesOne = (text: string) =>
    text.includes('swarm init') || text.split(/[^\w-]+/).some((word) => makers.has(word));
  // Go through the functions in both directions, because one may call another that is defined later.
  for (const [whole, , name] of [...functions, ...functions.toReversed()]) if (makesOne(whole)) makers.add(name!);
  return [...script.matchAll(branch)].some(
    ([, patterns = '', commands = '']) =>
      patterns.split(/[^\w-]+/).some((pattern) => pattern !== '' && words.includes(pattern)) && makesOne(commands),
  );
}

/** Matches a branch without `else` that depends on the script's first argument. */
const forArgument = /^if .*\$\{?1\b.*\n(?:(?!fi\b|el(?:se|if)\b).*\n){0,40}fi\b|^(?:if )?\[.*\$\{?1\b.*/gm;

/** Matches a command on the script's own machine that fails without a swarm. */
const usesSwarm = /^(?:[^\s|][^|\n]*\| *)?(?:sudo )?docker (?:(?:config|secret|service) create|stack deploy) /m;

/** Returns true if a script creates its own swarm. `words` are the script's arguments. */
export function makesSwarm(text: string, words: readonly string[] = []): boolean {
  const all = normalizedCommands(text);
  // Ignore `--force-new-cluster`, which repairs an existing swarm, unless the script goes on to build a swarm.
  const builds = joinsOthers.test(all) && !/\bnode (?:rm|demote)\b/.test(all);
  const script = builds ? all : all.replace(/^.*--force-new-cluster.*/gm, '');
  const first = /^(?!.*\bdocker (?:container )?(?:exec\b|run .*\bdockerd\b)).*\bswarm init\b/m.exec(script);
  if (!first) return false;
  const before = script.slice(0, first.index);
  if (!task.test(script) && refuses.test(before)) return true;
  // Ignore a `swarm leave` in a trap, which runs later, or in a branch that handles a script argument and then exits.
  const passed = before
    .replace(/^[ \t]*trap .*/gm, '')
    .replace(forArgument, (one) => (/\bexit\b/.test(one) ? '' : one));
  if (withoutUncalled(passed).includes('swarm leave')) return false;
  // The script doesn't create its own swarm if it already uses one, and only makes another machine leave and start a
  // second.
  if (/\bssh .*\bswarm leave\b/.test(first[0]) && usesSwarm.test(before.replace(longLogin, ''))) return false;
  // A script may have several subcommands. It creates a swarm only if its caller picks the one that does.
  const given = [...words, ...(script.match(/(?<=\.sh"? +)\S+/g) ?? [])];
  const isCalled =
    !task.test(script) || given.some((word) => /^-*(?:init|create|setup)/.test(word)) || picksInit(script, given);
  // A script that first checks for a swarm accepts any swarm, unless it joins its own machines or creates the swarm on
  // another machine.
  const hasOthers =
    joinsOthers.test(script) || (/\bssh /.test(script) && /="?\$\(.*join-token|\bssh .*swarm init/.test(script));
  const takesAny = asks.test(script.slice(0, first.index + first[0].length)) && !hasOthers && !prepares.test(script);
  return makes.test(first[0]) || (!takesAny && isCalled);
}

/** Returns true if a script may have a `swarm init` that must succeed. */
export const needsInit = (script: string): boolean =>
  script !== '' && !/\bswarm init\b.*\|\| *(?:true|:|echo|log|warn)/.test(script);

/** Matches a command for a node whose name shows that it isn't the first node, such as `worker1` or `node2`. */
const ofOtherNode =
  /^(?:sudo )?docker node (?:inspect|promote|ps|update) (?:.* )?[\w-]*(?:worker[\w-]*|node-?0?[2-9]) *(?:$|[>|;&])/m;

/** Returns true if a script places tasks on workers or names workers, but leaves joining them to its reader. */
export const lacksWorkers = (script: string): boolean =>
  !script.includes('swarm join ') &&
  !joinsOthers.test(script) &&
  (workerOnlyConstraint.test(script) ||
    /^(?:sudo )?docker node promote [<[]/m.test(script) ||
    ofOtherNode.test(fromFirstService(script).replace(/ --role[ =]worker/g, '')));

/** Returns true if a script creates its swarm only inside containers, and needs no swarm on its own engine. */
const isOfContainers = (script: string): boolean =>
  /\bdocker(?: container|[ -]compose)? exec .*\bswarm init\b/.test(script) &&
  !/^(?!.*\bexec\b).*\bdocker (?:swarm(?! leave)|node|service|stack|secret|config|network .*overlay)\b/m.test(script);

/** Matches a line that joins the script's own machine to a swarm. */
const joinsItself = /^[ \t]*(?:(?:if|!|sudo) +)*docker swarm join /m;

/**
 * Returns true if a script joins its own machine before it runs any manager command. A later join only restores a lost
 * membership.
 */
function joinsFirst(script: string): boolean {
  const at = script.search(joinsItself);
  return at >= 0 && !/^(?:sudo )?docker (?:node|service|stack) /m.test(script.slice(0, at));
}

/** Returns true if a script's first join is a rejoin: the script first makes an existing member leave. */
function rejoins(text: string): boolean {
  return [text, inCalledOrder(text)].some(leavesFirst);
}

function leavesFirst(script: string): boolean {
  const at = Math.max(0, script.search(/\bswarm join /));
  const before = withoutUncalled(script.slice(0, at));
  // A `swarm leave` after a failed join counts too, because the script then retries the join.
  const retries = /^.*(?:\|\||; *then\b)(?:.*\n){0,3}.*\bswarm leave\b/.test(script.slice(at));
  // Matches commands that assume that the node is in a swarm. A script that builds a new swarm would use `swarm leave
  // --force` or ignore the error.
  const ofMember =
    /\bdocker node (?:demote|promote|rm|update)\b|\bnode ls\b.*\b[Dd]own\b|\bswarm leave["']? *(?:$|&&|;(?! *true))/m;
  return (retries || before.includes('swarm leave')) && !before.includes(';;') && ofMember.test(before);
}

/**
 * Returns the address that the shell's machine advertises in `swarm init`, if the script pushes to a registry at that
 * address first.
 */
export function registryAddress(text: string): string | undefined {
  const script = normalizedCommands(text);
  const init = /^(?:sudo +)?docker swarm init .*--advertise-addr[ =](\d+(?:\.\d+){3})\b/m.exec(script);
  const before = script.slice(0, init?.index ?? 0);
  const isAway = before
    .match(/^(?:ssh \S+|exit)$/gm)
    ?.at(-1)
    ?.startsWith('ssh');
  return init && !isAway && before.includes(`push ${init[1]}:`) ? init[1] : undefined;
}

/**
 * Returns the address that a script uses for its own machine, as in `admin=10.0.0.5`: files are copied to it, but no
 * command logs in there.
 */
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

/** Returns the docker-machine machines on which a script runs manager commands. */
const machineManagers = (script: string): readonly string[] =>
  script
    .split(/\bdocker-machine (?:env|ssh) +["']?/)
    .slice(1)
    .flatMap((part) => (/\bdocker (?:config|node|secret|service|stack)\b/.test(part) && /^[\w.-]+/.exec(part)) || []);

/**
 * Returns true if a script creates its machines and their swarm in one run. Other scripts may expect machines from an
 * earlier run.
 */
export const createsMachinesAndSwarm = (script: string): boolean =>
  /^\s*docker-machine (?:-\S+ )*create\b[\s\S]*\bswarm init\b/m.test(script) &&
  !task.test(script) &&
  !/\bif .*\$\{?1\b/.test(script);

/** Returns the machines that a script expects at its start, with a note for the user. */
export function fitSwarmToScript(text: string, wanted: Expected): Expected & { readonly note?: string } {
  const script = normalizedCommands(text);
  const { nodes, init } = wanted.swarm;
  if (wanted.host !== undefined) return wanted;
  const creates = /\bdocker-machine (?:-\S+ )*create\b|\bmultipass launch\b|\bvagrant up\b/.test(script);
  // Keep the addresses from 192.168.99.100 free for the machines that the script creates, because tutorials hard-code
  // them. Keep the `swarm-N` names free too, if the script uses them.
  const name = (index: number) => (/\bswarm-[\d$]/.test(script) ? { name: `host-${index + 1}` } : {});
  const beside =
    creates && typeof nodes === 'number' && nodes < 100
      ? Array.from({ length: nodes }, (_, index) => ({ ...name(index), address: `192.168.99.${index + 1}` }))
      : undefined;
  const fitted = beside
    ? { ...wanted, swarm: { ...wanted.swarm, nodes: beside }, machine: beside[0]!.name ?? wanted.machine }
    : wanted;
  const { swarm } = fitted;
  // If the user asked for several managers, keep the existing swarm.
  if (swarm.managers !== 1) return fitted;
  const staysHere = wanted.isOpen && expectedOnOwnMachine(script);
  // Give the single machine enough CPUs and memory for everything that the default three machines would run.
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
  // A script that leaves the swarm and creates a new one also needs free machines for its joins.
  const makesAnew = script.includes('swarm init');
  if (makesAnew && !(script.includes('swarm leave') && (joinsItself.test(script) || joinsOthers.test(script))))
    return fitted;
  // A script that prints a join token before it joins must be on a manager.
  const leads = /^(?:sudo )?docker swarm join-token /m.test(script.slice(0, script.search(joinsItself)));
  if (!makesAnew && !leads && joinsFirst(script) && !/\bdocker-machine env\b|DOCKER_HOST=/.test(script)) {
    const machine = `swarm-${nodes + 1}`;
    const note = `This script joins a swarm: it runs on ${machine}, which is in none yet`;
    return { ...wanted, swarm: { ...swarm, nodes: nodes + 1, init: nodes }, machine, note };
  }
  if (!/\bswarm (?:join|init) /.test(script) && /\bdocker-machine (?:env|ip|ssh)\b/.test(script))
    return { ...wanted, machineManagers: machineManagers(script) };
  if (!makesAnew && joinsItself.test(script) && !joinsFirst(script) && !joinsOthers.test(script)) return wanted;
  // A script with `docker exec` may join containers instead of machines, unless the join runs over ssh.
  const mayJoinInside =
    /\bdocker (?:container )?exec\b/.test(script) && !/\bssh (?!.*\bexec\b).*\bswarm join /.test(script);
  if (!(/\bswarm join /.test(script) || joinsOthers.test(script)) || mayJoinInside) return wanted;
  if (!makesAnew && rejoins(script)) return wanted;
  const note = 'This script lets machines join: the others begin outside of the swarm';
  return { ...wanted, swarm: { ...swarm, managers: 1, init: 1 }, note };
}
