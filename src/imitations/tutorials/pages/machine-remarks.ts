// Runs each command of a tutorial without prompts on the machine that its comment names, as in `# on worker1`.
import { singleQuoted } from '../../../formats/words';
import { callsOthers } from './machine-calls';
import { withQuotedPlaceholders } from './placeholders';
import { managerOnlyCommand } from './step-machines';
import { shellSyntaxErrorIn } from './typed-lines';

const pattern = (source: string, flags = ''): RegExp => new RegExp(source, `i${flags}`);

/** Matches the name of a manager other than the first, such as `manager2`. */
const furtherManager = pattern('(?:manager|master|mgr)[_-]?0?[2-9]\\b', 'g');
/** Matches the name of a worker or an additional manager, or the word "worker" in the languages of most tutorials. */
const ofWorker = pattern(
  `(?:swarm-)?(?:${furtherManager.source}|wrk\\d|(?:worker|slave)(?:[ _-]?node)?(?:[ _-]?\\d{1,2})?)|node[_-]?0?[2-9]|other nodes?|trabajador|工作[节節]|워커|ワーカー|рабоч`,
  'g',
);
const place = pattern(
  '(?:(?:^|[\\s(])(?:at|auf|en|from|in|na|no|on|sur|trên|на)\\s+(?:\\S+\\s+){0,3}|在\\s*)@|@\\s*(?:노드|에서|[节節上で側]|ノード)',
);
/** Matches phrases that send the reader to a machine, such as "log in to". */
const goTo = '(?:connect|go|log ?in|ssh|switch)(?: back)? (?:in|on)?to +';
const sending = pattern(`^\\W*(?:(?:next|now|then)\\W+)?${goTo}(?:the )?@s?(?![\\w-]|[:./]\\w)`);
const ofSeveral = pattern(
  '\\b(?:all|ambos|both|each|every|nodes|todos|tous|workers)\\b|所有|各|分别|모든|각 |всех|каждо',
);
const ofManagers = pattern('manager|master|leader|管理|매니저|マネージャ|менеджер');

/** Matches non-interactive commands whose result depends on the machine that runs them. */
export const machineLocalCommand =
  /^(?:sudo +)?(?:docker (?:(?:container )?(?:kill|logs|ls|ps|rm|stop)|images|info|(?:network|volume) (?:inspect|ls)|swarm leave)\b|hostname(?= -|$)|systemctl \w+ docker|service docker \w+|(?:halt|init [06]|reboot|poweroff|shutdown)\b)[^\\#]*(?<![|&])$/;
const join = /^(?:sudo +)?docker swarm join .*[^\\]$/;
const continuedJoin = /(?<=^[ \t]*(?:sudo +)?docker swarm join )(?:[^#\n]*\\\n)+/gm;
const renaming =
  /^(?:sudo +)?hostnamectl +(?:--static +)?(?:set-)?hostname +(?:--static +)?["']?(\w[\w.-]*)["']?(?: +--static)?$/;
/** Matches commands with which a tutorial reaches its other machines by itself. */
export const reachesOtherMachines = new RegExp(
  String.raw`^(?!\s*#).*(?:\b(?:dind|DOCKER_HOST|docker context)\b|${callsOthers.source})`,
  'm',
);

/** Splits a line into its command and its comment. */
function partsOf(line: string): readonly [command: string, remark: string | undefined] {
  const [, command = line, remark] = /^(.*?)(?:^|\s)#+([^'"]*)$/.exec(line) ?? [];
  return [command.trim(), remark];
}

/** Returns a pattern that matches `ofWorker` or the name of a machine that has joined. */
const ofWorkerOr = (named: readonly string[]): RegExp =>
  pattern(
    [...named.map((name) => `(?<![\\w-])${name.replaceAll('.', '\\.')}(?![\\w-])`), ofWorker.source].join('|'),
    'g',
  );

/** Returns the workers and additional managers that a comment names, or none if it may also mean the first manager. */
const workersIn = (remark: string, named: readonly string[]): readonly string[] =>
  ((!isFirstManager(remark) && remark.match(ofWorkerOr(named))) || [])
    .map((name) => name.toLowerCase().replace(/ node| /g, ''))
    .map((name) => named.find((one) => one.toLowerCase() === name) ?? name);

/** Matches the words before a machine's name in a comment that says where to run a command. */
const beforeName = pattern(
  `^\\W*(?:(?:and|command|execute|following|it|next|now|run|step \\d+|the|then|this)\\W+)*(?:(?:at|auf|en|in|na|no|on|sur|на) +|在 *|${goTo})?(?:(?:host|machine|node|server|the|vm|worker)[ :(]+)*`,
);
const hostName = /[a-z](?:[\w.-]*[a-z\d])?/gi;
const listOfNames = pattern(`^${hostName.source}(?:(?: *[,&/] *|,? and )${hostName.source})*`);
/**
 * Matches words that only look like machine names, and the simulation's own `swarm-N` names, which stay as they are.
 */
const isOther =
  /^(?:(?:arm|centos|debian|demo|ec|ens|eth|example|exercise|ipv|lab|option|part|rhel|step|swarm-|task|ubuntu|v|x)\d[\d._]*|active|all|docker|drain|host|node|swarm|the|this|workers?)$/i;

/** Returns the arguments of a tutorial's `docker node` commands and the names in its hostname constraints. */
const usedIn = (page: string): readonly string[] =>
  (page.match(/(?<=\bdocker node \w+ )[^#|;\n]*|(?<=\bnode\.hostname ?[=!]= ?)[\w.-]+/g) ?? []).flatMap((one) =>
    one.split(/\s+/),
  );

/** Matches a machine's name in an `/etc/hosts` line, if it ends with a digit. */
const givenName = /(?<=^(?:\d{1,3}\.){3}\d{1,3}[ \t]{1,20})[a-z][\w-]*\d(?=[ \t]*$)/gim;

const isFirstManager = (word: string): boolean => ofManagers.test(word.replace(furtherManager, ''));

/**
 * Returns the machine names at the start of a comment. A name must end with a digit, or be used for a node elsewhere in
 * the tutorial.
 */
function machinesIn(remark: string, page: string): readonly string[] {
  const text = remark.replace(beforeName, '');
  // Ignore a comment such as `# node1 is the manager`: it names the machine that created the swarm, where commands run
  // anyway.
  if (/^\S*[^\s\d]0*1\W+(?:is )?(?:the )?(?:leader|manager|master)/i.test(text)) return [];
  const list = listOfNames.exec(text)?.[0] ?? '';
  // Ignore a name that only starts a sentence, as in `# node1 prints this command`: the command needn't run there.
  if (text === remark.replace(/^\W*/, '') && /^ +(?!join)[a-z]/i.test(text.slice(list.length))) return [];
  const words = list.match(hostName) ?? [];
  const used = [...usedIn(page), ...(page.match(givenName) ?? [])];
  return words
    .filter((word) => !isOther.test(word) && !isFirstManager(word))
    .flatMap(
      (word) =>
        used.find((one) => one.toLowerCase() === word.toLowerCase()) ??
        (/^[a-z][a-z\d-]*\d$/i.test(word) ? word.toLowerCase() : []),
    );
}

/**
 * Returns the machines named in the nearest comment, on this line or above it. The search stops at an empty line or a
 * manager command.
 */
function machinesAt(lines: readonly string[], index: number): readonly string[] {
  for (let at = index; lines[at]?.trim(); at--) {
    const [command, remark = ''] = partsOf(lines[at]!);
    if (at < index && /\bdocker (?:node|service|stack|swarm) (?!join )/.test(command)) break;
    const names = machinesIn(remark, lines.join('\n'));
    if (names.length > 0) return names;
  }
  return [];
}

/** Returns each line's command, with the comment after it or directly above it. */
const remarkedIn = (lines: readonly string[]): readonly (readonly [command: string, remark: string])[] =>
  lines
    .map(partsOf)
    .map(([command, behind], at, all) => [command, behind ?? (all[at - 1]?.[0] === '' ? all[at - 1]![1] : '') ?? '']);

/**
 * Returns the manager's name from a comment such as `# on swarm-manager`, unless the tutorial's commands use another
 * name for that machine.
 */
function managerIn(remark: string, page: string): readonly string[] {
  const name = /^\W*on (?!.*-(?:host|machine|node|server|side|vm)\W*$)([a-z]+(?:-[a-z\d]+)+|[a-z]+\d+)\W*$/.exec(
    remark.toLowerCase(),
  )?.[1];
  const isOnly = usedIn(page).every((one) => one === name || !/^[\w-]+$/.test(one) || !isFirstManager(one));
  return name && isFirstManager(name) && isOnly ? [name] : [];
}

/**
 * Returns the name of the machine that creates the swarm, from the comment at line `init`. If all joining machines are
 * named, an "on NAME" comment at a later manager command counts too.
 */
function leaderIn(lines: readonly string[], init: number): string | undefined {
  const [parts, page] = [remarkedIn(lines), lines.join('\n')];
  const joined = parts.flatMap(([command], at) => (/\bswarm join /.test(command) ? [machinesAt(lines, at)] : []));
  const areNamed = joined.length > 0 && joined.every((names) => names.length > 0);
  for (const [at, [command, remark]] of parts.entries()) {
    if (at !== init && !(at > init && areNamed && managerOnlyCommand.test(command) && /^\W*on /i.test(remark)))
      continue;
    const [name, second] = [...machinesIn(remark, page), ...managerIn(remark, page)];
    if (name && !second && !command.includes(name) && (at === init || !joined.flat().includes(name))) return name;
  }
  return undefined;
}

/**
 * Returns true if a comment says that a command runs on a worker: with "on", with a Chinese, Japanese or Korean
 * equivalent, or by the name alone.
 */
function isPlace(remark: string, named: readonly string[]): boolean {
  const text = remark.replace(ofWorkerOr(named), '@');
  if (/\b(?:not|never)\b|n't|@s? (?:container|service)/i.test(text)) return false;
  return (
    place.test(text) ||
    sending.test(text) ||
    /^\W*@s?(?:[ -](?:host|machine|node|side)s?)?(?:\s*:|[\s)\]=-]*$)/i.test(text)
  );
}

/**
 * Picks the machine that a comment means by a worker's name. That is the node in the `docker node rm` after a `swarm
 * leave`, or else one of the `named` machines that have joined.
 */
function machineFor(name: string, remark: string, later: readonly string[], named: readonly string[]): string {
  const next = later.slice(1).find((line) => /\bdocker (?:node (?:rm|remove)|swarm leave)/.test(line));
  const removed = /\bnode (?:rm|remove) (?:-\S+ )*([a-z][a-z-]*\d{1,2})$/i.exec(next ?? '')?.[1];
  const number = /\d+$/.exec(name)?.[0] ?? (/\b(?:second|2nd)\b/i.test(remark) ? '2' : undefined);
  if (removed && (number === undefined || later[0]!.includes('swarm leave'))) return removed;
  if (named.includes(name) || name.startsWith('node')) return name;
  const workers = named.filter((one) => !one.match(furtherManager));
  return workers[Number(number ?? 1) - 1] ?? (/\d$/.test(name) ? name : `worker${number ?? 1}`);
}

/** Matches an ssh call for a single command, after which the tutorial is back on its own machine. */
const visit = /^(?:sudo +)?ssh +[\w.@-]+ +[^\s#-](?!.*\bswarm (?:init|join) )/;

/** Returns how many of a tutorial's first lines are typed on its own machine. */
function ownCount(lines: readonly string[]): number {
  const count = lines.findIndex((line) => reachesOtherMachines.test(line) && !visit.test(line));
  return count < 0 ? lines.length : count;
}

/**
 * Returns workers with unusual names from comments such as `# on docker-node2`. Excludes names that also appear at a
 * manager command or next to the word "manager". A name that ends in 0 or 1 may be the manager's, so it only counts if
 * another comment says `on the manager`.
 */
export function remarkedWorkers(page: string): readonly string[] {
  const lines = page.split('\n');
  const parts = remarkedIn(lines).filter(([command, remark]) => command !== '' && remark !== '');
  const ofLeaders = parts.flatMap(([command, remark]) =>
    managerOnlyCommand.test(command) || /\bswarm init\b/.test(command) || ofManagers.test(remark)
      ? remark.toLowerCase()
      : [],
  );
  const leaders = new Set(ofLeaders.flatMap((remark) => remark.match(hostName) ?? []));
  const hasManager = ofLeaders.some((remark) => /^\W*on /.test(remark) && isFirstManager(remark));
  const isWorker = (name: string, remark: string) =>
    place.test(remark.toLowerCase().replace(name.toLowerCase(), '@')) &&
    name.replace(ofWorker, '') !== '' &&
    !leaders.has(name.toLowerCase()) &&
    !page.includes(`--name ${name}`) &&
    (hasManager || /worker|slave|[2-9]$/i.test(name));
  const names = remarkedIn(lines.slice(0, ownCount(lines))).flatMap(([command, remark]) =>
    machineLocalCommand.test(command) ? machinesIn(remark, page).filter((name) => isWorker(name, remark)) : [],
  );
  return [...new Set(names)];
}

/** Keeps only the first hostname when a tutorial sets one for each machine before its first login. */
function withFirstName(page: string): string {
  const end = page.search(reachesOtherMachines);
  const before = page.slice(0, end);
  if (/\bswarm init\b[\s\S]*\b(?:set-|hostnamectl )hostname /.test(before)) return page;
  const lines = before.split('\n');
  const names = lines.map((line) => renaming.exec(partsOf(line)[0])?.[1]);
  const own = names.find(Boolean);
  return lines.map((line, at) => (names[at] && names[at] !== own ? ':' : line)).join('\n') + page.slice(end);
}

/**
 * Rewrites a tutorial's commands to run on the workers that their comments name. A comment on its own line applies
 * until an unrelated command or an empty line, and none applies after a login. A join for several workers runs twice,
 * and additional hostnames go to the next machines.
 */
export function withRemarkedMachines(page: string): string {
  const isBuiltHere = /\bswarm init\b[\s\S]*\bswarm join /.test(
    page.slice(0, Math.max(0, page.search(reachesOtherMachines))),
  );
  if (
    reachesOtherMachines.test(page) &&
    !isBuiltHere &&
    /\b(?:swarm (?:init|join)|(?:set-|hostnamectl )hostname)\s/.test(`${page}\n`)
  )
    return withFirstName(page);
  const lines = page.replace(continuedJoin, (whole) => whole.replace(/\s*\\\n\s*/g, ' ')).split('\n');
  const commands = lines.map((line) => partsOf(line)[0]);
  const init = commands.findIndex((command) => /\bdocker swarm init\b/.test(command));
  const joins = commands.filter((command) => /\bdocker swarm join /.test(command));
  const hostNames = [...new Set(commands.slice(0, Math.max(0, init)).flatMap((one) => renaming.exec(one)?.[1] ?? []))];
  const hasNodes = /\bdocker (?:node|service|stack|swarm) /.test(page);
  const ofLeader = [...hostNames, ...machinesAt(lines, init).slice(0, 1)];
  const named: string[] = [];
  const unjoined = remarkedWorkers(page).filter((name) => name !== hostNames[0]);
  const end = ownCount(lines);
  let joined = 0;
  let above: string | undefined;
  /** The index of the line from which to parse when checking for an unfinished multi-line command. */
  let begin = 0;
  const changed = (command: string, remark: string | undefined, index: number): string | undefined => {
    const number = index < init ? hostNames.indexOf(renaming.exec(command)?.[1] ?? '') + 1 : 0;
    if (number > 1 && joins.length > 0) return `ssh swarm-${number} ${command}`;
    if (
      index === init &&
      /^(?:sudo +)?docker /.test(command) &&
      !/\b(?:set-|hostnamectl )hostname |\bswarm-1\b/.test(page)
    ) {
      const name = leaderIn(lines, init);
      if (name) return `sudo hostnamectl set-hostname ${name}; ${withQuotedPlaceholders(command)}`;
    }
    const known = named.length > 0 || join.test(command) ? named : unjoined;
    const [worker, second] = workersIn(remark ?? '', known);
    if (join.test(command) && index > init && init >= 0) {
      const isNew = (name: string) => hostNames.length <= 1 && !ofLeader.includes(name) && !named.includes(name);
      const given = machinesAt(lines, index).filter(isNew);
      const areSeveral = worker && (second || ofSeveral.test(remark!));
      if (areSeveral && given.length < 2 && joins.length === 1) return `${command}; ${command}`;
      if (!areSeveral && given.length === 0 && worker && /\d$/.test(worker) && isNew(worker)) given.push(worker);
      const names = joins.length === 1 ? given : given.slice(0, 1);
      named.push(...names);
      const renamed = (name: string, at: number) =>
        `ssh swarm-${joined + at + 2} sudo hostnamectl set-hostname ${name}; ${withQuotedPlaceholders(command)}`;
      return names.map(renamed).join('; ') || undefined;
    }
    if (worker === undefined) return undefined;
    if (worker.match(furtherManager) && (second || !named.includes(worker))) return undefined;
    // "Worker" may also mean a part of the application, so check that the swarm has workers.
    const hasWorkers = joined > 0 || (init < 0 && hasNodes);
    // Detects a `docker node ls` that is meant to fail on a worker: it follows a comment, or the tutorial repeats it on
    // the manager right afterwards.
    const isRepeated = commands[index + 2] === command && !commands[index + 1] && isFirstManager(lines[index + 1]!);
    const isTried = /^(?:sudo +)?docker node ls$/.test(command) && (commands[index - 1] === '' || isRepeated);
    // A comment such as `# tasks on worker1` doesn't tell the reader to go to that machine.
    const isSent = worker.match(furtherManager) || sending.test(remark!.replace(ofWorkerOr(known), '@'));
    const listsOwn = isSent && /^(?:sudo +)?docker node ps(?: *\| *\w[^\\|&]*)?$/.test(command);
    if (
      !hasWorkers ||
      !(isTried || listsOwn || machineLocalCommand.test(command)) ||
      /worker/i.test(command) ||
      !isPlace(remark!, known)
    )
      return undefined;
    // For several workers, repeat the `swarm leave`, as each run picks another worker. If `docker node rm` follows,
    // that command decides which nodes leave.
    if (/swarm leave$/.test(command) && (second || ofSeveral.test(remark!)) && joined > 1)
      return /docker node (?:rm|remove) /.test(commands.slice(index).join('\n'))
        ? undefined
        : Array(joined).fill(command).join('; ');
    const name = machineFor(worker, remark!, commands.slice(index), known);
    // Remove `sudo`, which would drop DOCKER_HOST.
    const there = /^(?:sudo +)?docker /.test(command)
      ? `(export DOCKER_HOST=tcp://${name}:2375; ${withQuotedPlaceholders(command).replace(/\bsudo +(?=docker )/g, '')})`
      : `ssh ${name} ${singleQuoted(command)}`;
    return `echo '# As the page says, this runs on ${name}' >&2; ${there}`;
  };
  return lines
    .map((line, index) => {
      const [command, remark] = partsOf(line);
      if (command === '') above = remark;
      const other = command === '' || index >= end ? undefined : changed(command, remark ?? above, index);
      if (command !== '' && other === undefined) above = undefined;
      if (index > init && joins.includes(command)) joined += other?.match(/\bswarm join /g)?.length ?? 1;
      if (other === undefined || shellSyntaxErrorIn(lines.slice(begin, index).map(withQuotedPlaceholders))?.incomplete)
        return line;
      begin = index + 1;
      return other;
    })
    .join('\n');
}
