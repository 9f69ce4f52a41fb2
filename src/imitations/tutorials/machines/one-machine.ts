// Signs that a script's author has a swarm of one machine.
import { callsSsh } from '../pages/machine-calls';
import { fromFirstService, functionsIn, onWorkers, ownFile, ownFolder } from './script-text';

/** A command other than `ssh` that reaches another machine. */
const travels =
  /\bssh-(?:copy-id|keyscan)\b|\bswarm join |\b(?:docker-machine|multipass)\b|(?<!unset )\bDOCKER_HOST\b|\bdocker (?:-H|--context|context (?!show))/;

/** A script without the texts that it prints with `cat`. */
const withoutTexts = (script: string): string =>
  script.replace(/^[ \t]*cat <<-? *['"]?(\w+)['"]?\n(?:.*\n){0,80}?\t*\1$/gm, '');

/** A script without its commands for its own node. */
const withoutOwnNode = (script: string): string =>
  script.replace(
    /\bdocker node (?:inspect|update (?!.*--availability))(?=.*(?:\bself\b|\$\(hostname\)|\$\{?HOSTNAME\b|\.Swarm\.NodeID))/g,
    '',
  );

/** A script without the lists of nodes that it drops, or that a stack's deployment only shows. */
const withoutNodeLists = (script: string): string =>
  script.replace(
    script.includes('service create')
      ? /\bdocker node ls *&?> ?\/dev\/null/g
      : /(?<![(`])\bdocker node ls\b(?!.*(?<!\|)\|(?!\|))/g,
    '',
  );

/** Words with which a script cares where its tasks run. */
const ofPlaces =
  /\bdocker node\b|\bnode[.=]\w|--mode[ =]global\b|\bconstraint\b|per-node\b|\.Node\b|(?<!Swarm)\.NodeID/;

/** Whether a script gives a service two replicas. */
const hasTwo = (script: string, name: string | undefined): boolean =>
  name !== undefined && new RegExp(`service create(?=.* --name[ =]${name} ).* --replicas[ =]2\\b`).test(script);

const list = String.raw`(?:sudo )?docker (?:ps|container l[si]\w*)`;
const choice = String.raw` [^)\x60\n]*(?:name=|label=com\.docker\.s|\| *(?:awk '\/|e?grep ))`;

/** Commands that need a service's container on their own machine. */
const picks = new RegExp(
  [
    String.raw`(?:\$\( *|\x60)${list}${choice}`,
    String.raw`\b${list}(?=[^)\x60|\n]* (?:-[aflq]*q|--quiet|--format[ =]["']?\{\{ ?\.ID ?\}\}["']?(?: |$)))${choice}`,
    String.raw`\bdocker exec .*\.1\.\$`,
    String.raw`ContainerStatus\.ContainerID(?=[\s\S]{0,500}\bdocker (?:cp|exec|kill|logs) )`,
  ].join('|'),
  'm',
);

/** A condition that needs such a container, unless each node has one. */
const asksFor = new RegExp(String.raw`\b(?:if|until|while) (?:! )?${list}${choice}`);

/** The commands that may run once a script has services: those behind the first one, and its functions, also those of other files. A function that lists all containers clears them away. */
function withServices(script: string): string {
  const later = fromFirstService(script);
  return later && [later, ...functionsIn(script).map(([text]) => text.replace(/\bdocker ps -\w*a/g, ''))].join('\n');
}

/** Whether a script needs a service's container on its own machine. */
function needsContainer(script: string): boolean {
  const later = withServices(script);
  return picks.test(later) || (asksFor.test(later) && !/--replicas[ =](?:[3-9]|\d\d)/.test(script));
}

/** Whether a script looks for the containers of its services on its own machine, and cares for no other one. */
const looksHere = (script: string): boolean =>
  needsContainer(script) &&
  !ofPlaces.test(withoutNodeLists(script)) &&
  // Such a command needs exactly one container there, which three replicas on three nodes give it.
  !(/--replicas[ =]3\b/.test(script) && /\bexec (?:-\w+ )*\$\(docker ps [^|)]*\)/.test(script)) &&
  !hasTwo(script, /\bexec (?:-\w+ )*\$\(docker ps [^|)]*name=([\w-]+)[^|).]*\)/.exec(script)?.[1]);

const allNodes = String.raw`\$\((?:sudo )?docker node ls (?:-q|--quiet|--format[ =]["']?\{\{ ?\.(?:Hostname|ID) ?\}\}["']?)\)`;

/** Commands that work only in a swarm of one node: they take all nodes for one. */
const isAlone = new RegExp(
  String.raw`\bswarm init .*--advertise-addr[ =]"?127\.|\bnode update [^;&|\n]*${allNodes}|\b(\w+)="?${allNodes}[\s\S]{0,500}\bnode update [^;&|(\n]* "?\$\{?\1\b`,
);

/** A service's mount of a file beside the script, which no other machine has. */
const ownMount = /\bservice create .*\b(?:source|src)=["']?\$[({]?(?:PWD|pwd)\b/;

/** Whether a script mounts a folder that it makes, by the variable or the top folder that both begin with. */
function mountsMade(script: string): boolean {
  const ofService =
    /\bservice create (?!.*\bglobal\b)(?=.*\btype=bind\b).*\b(?:source|src)=(?!\/(?:etc|var\/(?:lib\/docker|log|run))\b)(\S+)/.exec(
      script,
    )?.[1];
  const made = script.match(/\bmkdir .*/g)?.join() ?? '';
  return [ownFolder.exec(script)?.[0], ofService].some((source = '') => {
    const [, variable, top] = /\$\{?(\w+)|(~\/|\/\w+\/)/.exec(source) ?? [];
    return variable ? new RegExp(`\\$\\{?${variable}\\b`).test(made) : top !== undefined && made.includes(top);
  });
}

/** Whether a script pushes to a registry that only its own machine reaches. */
const pushesHere = (script: string): boolean =>
  /\bdocker run .* registry(?::[\w.]+)?(?=\s*(?:$|[>|;&]))/m.test(script) &&
  /\b(?:127\.0\.0\.1|localhost):\S+\//.test(script);

/** Whether a script deploys images that it builds or mounts its own files, and gives them to no other machine. */
const keepsFiles = (script: string): boolean =>
  (/\bdocker(?:[ -]compose(?: -\S+ \S+)*| buildx| image)? build\b/.test(script) ||
    ((ownFile.test(script) || ownMount.test(script) || mountsMade(script)) && !script.includes('constraint'))) &&
  /\b(?:service create|stack deploy)\b/.test(script) &&
  (!/\bpush\b/.test(script) || pushesHere(script)) &&
  !/\b(?:docker (?:image )?save|scp|rsync|node (?:update|promote|demote|rm)|node\.hostname)\b/.test(script);

/** The things that a script expects on its own machine, where it names no other one. */
export function keptHere(commands: string): 'containers' | 'images and files' | undefined {
  const whole = withoutTexts(commands);
  if (callsSsh.test(whole) || travels.test(whole) || onWorkers.test(whole)) return undefined;
  const script = withoutOwnNode(whole);
  if (looksHere(script)) return 'containers';
  if (keepsFiles(script)) return 'images and files';
  return isAlone.test(whole) ? 'containers' : undefined;
}
