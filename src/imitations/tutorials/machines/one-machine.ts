// Detects scripts that were written for a swarm of one machine.
import { callsSsh } from '../pages/machine-calls';
import { customFolderMount, fromFirstService, functionsIn, localFileMount, workerOnlyConstraint } from './script-text';

/** Matches a command other than `ssh` that reaches another machine. */
const travels =
  /\bssh-(?:copy-id|keyscan)\b|\bswarm join |\b(?:docker-machine|multipass)\b|(?<!unset )\bDOCKER_HOST\b|\bdocker (?:-H|--context|context (?!show))/;

/** Removes the here-documents that a script prints with `cat`. */
const withoutTexts = (script: string): string =>
  script.replace(/^[ \t]*cat <<-? *['"]?(\w+)['"]?\n(?:.*\n){0,80}?\t*\1$/gm, '');

/** Removes the `docker node` commands that a script runs on its own node. */
const withoutOwnNode = (script: string): string =>
  script.replace(
    /\bdocker node (?:inspect|update (?!.*--availability))(?=.*(?:\bself\b|\$\(hostname\)|\$\{?HOSTNAME\b|\.Swarm\.NodeID))/g,
    '',
  );

/** Removes each `docker node ls` whose output is discarded or, in a script without `service create`, only displayed. */
const withoutNodeLists = (script: string): string =>
  script.replace(
    script.includes('service create')
      ? /\bdocker node ls *&?> ?\/dev\/null/g
      : /(?<![(`])\bdocker node ls\b(?!.*(?<!\|)\|(?!\|))/g,
    '',
  );

/** Matches text that shows that a script cares where its tasks run. */
const ofPlaces =
  /\bdocker node\b|\bnode[.=]\w|--mode[ =]global\b|\bconstraint\b|per-node\b|\.Node\b|(?<!Swarm)\.NodeID/;

/** Returns true if the script creates the named service with two replicas. */
const hasTwo = (script: string, name: string | undefined): boolean =>
  name !== undefined && new RegExp(`service create(?=.* --name[ =]${name} ).* --replicas[ =]2\\b`).test(script);

const list = String.raw`(?:sudo )?docker (?:ps|container l[si]\w*)`;
const choice = String.raw` [^)\x60\n]*(?:name=|label=com\.docker\.s|\| *(?:awk '\/|e?grep ))`;

/** Matches commands that need a service's container on the local machine. */
const picks = new RegExp(
  [
    String.raw`(?:\$\( *|\x60)${list}${choice}`,
    String.raw`\b${list}(?=[^)\x60|\n]* (?:-[aflq]*q|--quiet|--format[ =]["']?\{\{ ?\.ID ?\}\}["']?(?: |$)))${choice}`,
    String.raw`\bdocker exec .*\.1\.\$`,
    String.raw`ContainerStatus\.ContainerID(?=[\s\S]{0,500}\bdocker (?:cp|exec|kill|logs) )`,
  ].join('|'),
  'm',
);

/**
 * Matches an `if` or a loop that checks for a service's container on the local machine. That check also passes in a
 * larger swarm if each node has such a container.
 */
const asksFor = new RegExp(String.raw`\b(?:if|until|while) (?:! )?${list}${choice}`);

/**
 * Returns the commands that may run once a script has services: everything from the first service on, plus all
 * functions, including those in other files. Leaves out `docker ps -a` in functions, which is for cleanup.
 */
function withServices(script: string): string {
  const later = fromFirstService(script);
  return later && [later, ...functionsIn(script).map(([text]) => text.replace(/\bdocker ps -\w*a/g, ''))].join('\n');
}

/** Returns true if a script needs a service's container on its own machine. */
function needsContainer(script: string): boolean {
  const later = withServices(script);
  return picks.test(later) || (asksFor.test(later) && !/--replicas[ =](?:[3-9]|\d\d)/.test(script));
}

/**
 * Returns true if a script looks for its services' containers on its own machine and doesn't care about other machines.
 */
const looksHere = (script: string): boolean =>
  needsContainer(script) &&
  !ofPlaces.test(withoutNodeLists(script)) &&
  // `docker exec $(docker ps ...)` needs exactly one local container, which three replicas on three nodes provide.
  !(/--replicas[ =]3\b/.test(script) && /\bexec (?:-\w+ )*\$\(docker ps [^|)]*\)/.test(script)) &&
  !hasTwo(script, /\bexec (?:-\w+ )*\$\(docker ps [^|)]*name=([\w-]+)[^|).]*\)/.exec(script)?.[1]);

const allNodes = String.raw`\$\((?:sudo )?docker node ls (?:-q|--quiet|--format[ =]["']?\{\{ ?\.(?:Hostname|ID) ?\}\}["']?)\)`;

/**
 * Matches commands that only work in a one-node swarm, such as those that use the list of all nodes as a single node.
 */
const isAlone = new RegExp(
  String.raw`\bswarm init .*--advertise-addr[ =]"?127\.|\bnode update [^;&|\n]*${allNodes}|\b(\w+)="?${allNodes}[\s\S]{0,500}\bnode update [^;&|(\n]* "?\$\{?\1\b`,
);

/** Matches a service that mounts a file from the script's folder, which other machines don't have. */
const ownMount = /\bservice create .*\b(?:source|src)=["']?\$[({]?(?:PWD|pwd)\b/;

/**
 * Returns true if a script mounts a folder that it creates. Compares only the variable or top-level folder that both
 * paths start with.
 */
function mountsMade(script: string): boolean {
  const ofService =
    /\bservice create (?!.*\bglobal\b)(?=.*\btype=bind\b).*\b(?:source|src)=(?!\/(?:etc|var\/(?:lib\/docker|log|run))\b)(\S+)/.exec(
      script,
    )?.[1];
  const made = script.match(/\bmkdir .*/g)?.join() ?? '';
  return [customFolderMount.exec(script)?.[0], ofService].some((source = '') => {
    const [, variable, top] = /\$\{?(\w+)|(~\/|\/\w+\/)/.exec(source) ?? [];
    return variable ? new RegExp(`\\$\\{?${variable}\\b`).test(made) : top !== undefined && made.includes(top);
  });
}

/** Returns true if a script pushes to a registry that only its own machine can reach. */
const pushesHere = (script: string): boolean =>
  /\bdocker run .* registry(?::[\w.]+)?(?=\s*(?:$|[>|;&]))/m.test(script) &&
  /\b(?:127\.0\.0\.1|localhost):\S+\//.test(script);

/**
 * Returns true if a script deploys images that it builds, or mounts its own files, without copying them to other
 * machines.
 */
const keepsFiles = (script: string): boolean =>
  (/\bdocker(?:[ -]compose(?: -\S+ \S+)*| buildx| image)? build\b/.test(script) ||
    ((localFileMount.test(script) || ownMount.test(script) || mountsMade(script)) && !script.includes('constraint'))) &&
  /\b(?:service create|stack deploy)\b/.test(script) &&
  (!/\bpush\b/.test(script) || pushesHere(script)) &&
  !/\b(?:docker (?:image )?save|scp|rsync|node (?:update|promote|demote|rm)|node\.hostname)\b/.test(script);

/** Returns which things a script expects on its own machine, or undefined if it expects none or uses other machines. */
export function expectedOnOwnMachine(commands: string): 'containers' | 'images and files' | undefined {
  const whole = withoutTexts(commands);
  if (callsSsh.test(whole) || travels.test(whole) || workerOnlyConstraint.test(whole)) return undefined;
  const script = withoutOwnNode(whole);
  if (looksHere(script)) return 'containers';
  if (keepsFiles(script)) return 'images and files';
  return isAlone.test(whole) ? 'containers' : undefined;
}
