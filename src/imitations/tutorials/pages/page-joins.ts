// Completes a tutorial's `docker swarm join` commands. A real reader would paste the command that their own swarm
// printed.
import { callsMachineTool } from './machine-calls';
import type { Step } from './step-machines';
import { nodeRow } from './step-machines';

/** Returns a pattern for Docker's output that shows this join token, capturing its role. */
const shownAs = (token: string): string =>
  `add a (manager|worker) to this swarm, run the following command:[\\s\\\\]+docker swarm join[\\s\\\\]+--token ${token} `;

/**
 * Returns the opposite of the role that the tutorial shows for the same swarm's other join token. Returns undefined if
 * it shows none or rotates tokens.
 */
function roleBeside(page: string, token: string): string | undefined {
  const swarm = /^SWMTKN-1-\w{50}-(?=\w{25}$)/.exec(token)?.[0];
  if (!swarm || /--rotate|invalid join token/.test(page)) return undefined;
  const [role, second] = new Set([...page.matchAll(new RegExp(shownAs(`${swarm}\\w+`), 'g'))].map(([, one]) => one));
  return role && !second ? (role === 'worker' ? 'manager' : 'worker') : undefined;
}

/**
 * Matches a placeholder in which "manager" is the token's source, not its role: `<token from the manager>`, `<token of
 * your manager server>`.
 */
const shownByManager =
  /^<(?!.*worker|.*manager.(?:token|command|join)).*token[ _-](?:from[ _-]|(?:d[eou]l?|of)[ _-].*(?:machine|server|serveur|servidor))/i;

/**
 * Replaces a tutorial's join token with a placeholder that names its role, if the output next to the token or after a
 * join shows one.
 */
function tokenFor(page: string, token: string): string {
  if (shownByManager.test(token) && !/--token[ =]+[<[{][^>\]}]*worker/i.test(page)) return '<token>';
  // Don't replace a token that the tutorial gets wrong on purpose.
  const isMadeUp =
    page.includes(token) && !/bad|fake|fals|invalid|wrong/i.test(token) && !/invalid join token/.test(page);
  if (isMadeUp && /^(?:(?!SWMTKN)[\w[\]-]+|SWMTKN(?!.*xxx)[\w-]{0,12})$/.test(token))
    return token.startsWith('SWMTKN') && isRemarkedAsManager(page, token) ? '<manager token>' : `<${token}>`;
  if (!/^SWMTKN-[\w-]+$/.test(token)) return token;
  const joined = `${token} .*\\s+This node joined a swarm as a (\\w+)`;
  const role = (new RegExp(shownAs(token)).exec(page) ??
    new RegExp(joined).exec(page) ??
    /(manager|worker)/i.exec(token))?.[1];
  if (role) return `<${role.toLowerCase()} token>`;
  const other = roleBeside(page, token);
  if (other) return `<${other} token>`;
  if (isRemarkedAsManager(page, token) || isOfManager(page, token)) return '<manager token>';
  // Append dots to a token that is too short to be real, to mark it as shortened.
  return isMadeUp && /^SWMTKN-1-\w{1,19}-\w{1,19}$/.test(token) ? `${token}...` : token;
}

/**
 * Returns true if a comment on a join with this token says that the machine joins as a manager, and no such comment
 * mentions a worker.
 */
function isRemarkedAsManager(page: string, token: string): boolean {
  const joins = page.replace(/\\\n/g, ' ').match(/(?:^[ \t]*#.*\n)*^.*\bswarm join .*/gm) ?? [];
  const remarks = joins.filter((one) => one.includes(`${token} `)).flatMap((one) => one.match(/#.*/g) ?? []);
  const said = /\b(?:add|as) (?:(?:an?|additional|another|new|second|the|third) )*manager\b/i;
  // An "on the manager" comment may also introduce the output of `swarm init`, so it only marks a manager token if
  // another join uses a different token.
  const place = /^#\W*on (?:(?:each|other|second|the) )*(?:manager|master)s?(?: nodes?)?\W*$/i;
  const hasOther = joins.some((one) => /--token SWMTKN/.test(one) && !one.includes(`${token} `));
  return (
    remarks.some((one) => said.test(one) || (hasOther && place.test(one))) &&
    !remarks.some((one) => /worker/i.test(one))
  );
}

/**
 * Returns true if this must be the manager token: the tutorial's node list has only managers, or it asks for both
 * tokens, manager first, and uses this one first.
 */
function isOfManager(page: string, token: string): boolean {
  if (/--rotate|\bnode (?:promote|update .*--role)/.test(page)) return false;
  const states = [...page.matchAll(nodeRow)].map(([, , state]) => state);
  if (states.length > 1) return states.includes('Reachable') && states.every(Boolean);
  const uses = [...(page.match(/(?<=--token )SWMTKN\S+/g) ?? [])];
  const tokens = [...new Set(uses)];
  if (tokens.length !== 2 || tokens[0] !== token) return false;
  const asked = (one: string) =>
    page.slice(0, page.indexOf(one)).match(/(?<=join-token (?:-q )?)(?:manager|worker)\b/g);
  // The manager token is usually the rarer one, because more machines join as workers than as managers.
  const isRarer = uses.filter((one) => one === token).length <= uses.length / 2 || uses.length > 3;
  return isRarer && asked(token)?.join() === 'manager,worker' && asked(tokens[1]!)?.at(-1) === 'worker';
}

/** Matches an ellipsis, which stands for arguments that the tutorial leaves out. */
const dots = /^(?:\.{3,}|\u2026)$/;

/**
 * Returns the arguments of a tutorial's `docker swarm join`, with placeholders for a token or manager address that is
 * shortened or missing.
 */
export function wholeJoin(page: string, argv: readonly string[]): readonly string[] {
  const start = argv.indexOf('join') + 1;
  const isToken = (at: number) => argv[at - 1] === '--token' && !argv[at + 1]?.startsWith('SWMTKN');
  const given = argv.flatMap((word, at) => (at < start ? [] : !dots.test(word) ? word : isToken(at) ? '<token>' : []));
  if (start === 0 || given.some((word) => /^(?:-h|--help)$/.test(word))) return argv;
  const words = given.map((word, at) => (given[at - 1] === '--token' ? tokenFor(page, word) : word));
  const hasManager = words.some((word, at) => !word.startsWith('-') && !/^--[^=]+$/.test(words[at - 1] ?? ''));
  // Add no token if the manager's address is real, because the tutorial may be showing on purpose that a join needs
  // one.
  const hasToken = (hasManager && !words.join().includes('<')) || words.some((word) => word.startsWith('--token'));
  return [
    ...argv.slice(0, start),
    ...(hasToken ? [] : ['--token', '<token>']),
    ...words,
    ...(hasManager ? [] : ['<manager-ip>:2377']),
  ];
}

/**
 * Returns the join commands that a tutorial only describes in prose, and the index of the step to run them before.
 * Tutorials often show one join or none, and then list several nodes.
 */
export function missingJoins(steps: readonly Step[]): { readonly at: number; readonly commands: string[] } | undefined {
  const rowsOf = ({ shown }: Step) => [...shown.join('\n').matchAll(nodeRow)];
  const has = (pattern: RegExp) => (step: Step) => pattern.test(step.command.join('\n'));
  const [init, join] = [/\bswarm init\b/, /\bswarm join\b(?!-)/];
  const list = steps.findIndex((step) => rowsOf(step).length > 1);
  const before = steps.slice(0, Math.max(0, list));
  if (!before.some(has(init)) || before.some(has(callsMachineTool))) return undefined;
  const rows = rowsOf(steps[list]!).filter(([row, name]) => !row.includes('*') && /^\w[\w.-]*$/.test(name!));
  const joined = before.flatMap((step) => step.command.filter((line) => join.test(line)).map(() => step.host));
  if (joined.length >= rows.length) return undefined;
  const last = before.findLastIndex((step) => has(join)(step) || has(init)(step) || rowsOf(step).length > 0);
  const at = steps.findIndex(
    (step, index) => index > last && (index === list || has(/^(?:sudo )?docker (?:service|stack) /)(step)),
  );
  const commands = rows
    .filter(([, name]) => !joined.includes(name!.split('.')[0]!))
    .map(
      ([, name, state]) =>
        `ssh ${name} docker swarm join --token $(docker swarm join-token -q ${state ? 'manager' : 'worker'}) $(docker info -f {{.Swarm.NodeAddr}}) &> /dev/null`,
    );
  return { at, commands };
}

/**
 * Runs a `docker swarm leave` at a prompt without a hostname on the worker that the next node list shows as down.
 * `command` belongs to the first of `steps`.
 */
export function leaveOnDownWorker(command: string, steps: readonly Step[]): string {
  if (!/^(?:sudo )?docker swarm leave\s*$/.test(command) || !steps[0]!.shown.join().includes('Node left'))
    return command;
  const rows = steps.flatMap(({ shown }) => [...shown.join('\n').matchAll(nodeRow)]);
  const name = rows.find(([row]) => / Down /.test(row))?.[1];
  return name && /^\w[\w.-]*$/.test(name) ? `ssh ${name} ${command}` : command;
}
