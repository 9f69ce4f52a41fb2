import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { sshRemoteCommand } from '../../shell-tools/login';
import { ownMachine } from '../../shell-tools/own-machine';
import { sayGuess } from '../notes';

/**
 * Matches a placeholder for the reader's own value, such as `<MANAGER-IP>` or `<id of the node>`, but not the
 * redirections in `<dump.sql 2>&1`.
 */
export const placeholder =
  /(?<!<)<[a-z\P{ASCII}](?:(?:[\w\P{ASCII} ./|-]|(?<=\w)'(?=s ))*[\w\P{ASCII}])?(?::\d+|:port|\.{3})?(?<! \d)>(?![a-z\d&>])/iu;

/** Matches a placeholder such as `[service-id]` or `{node name}`, or quoted text, which is left alone. */
const inOtherBrackets =
  /'[^']*'|"(?:\\.|[^"\\])*"|(?<=\s|-addr=|\/\/)[[{]([a-z\P{ASCII}](?:[\w\P{ASCII} |/-]|\.\b){0,40})[\]}](?=$|[\s=:/])/giu;
const isOfObject =
  /config|container|secret|service|stack|volume|network|node|task|worker|manager|token|(?<![a-z])(?:id|ip|(?:host)?name)(?![a-z])|[\u0080-\uffff]/i;

const everyPlaceholder = new RegExp(placeholder, 'giu');
const quotedOrPlaceholder = new RegExp(`'[^']*'|"(?:\\\\[^]|[^"\\\\])*"|\\s#.*|${placeholder.source}`, 'giu');

/**
 * Removes parentheses, apostrophes and trailing spaces from placeholders, and joins a two-word Korean placeholder into
 * one.
 */
const plainer = (text: string): string =>
  text
    .replace(/(\s<[\w-]+(?: [\w-]+){0,5}) ?\([\w ,.]*\)(?=>)/g, '$1')
    .replace(/(\s<[a-z][\w-]*(?: [\w-]+){0,3}) +>(?=\s*$|=)/gi, '$1>')
    .replace(/([\uac00-\ud7a3]) (?=[\uac00-\ud7a3]+\s*$)/, (both, end) =>
      / (?:node|service|stack) (?:inspect|logs|ps|rm) /.test(text) ? end : both,
    )
    .replace(everyPlaceholder, (name) => name.replaceAll("'s ", ' '));

/**
 * Quotes the placeholders in a tutorial's command, because a shell would treat them as redirections. Also escapes them
 * for the remote shell of an ssh command.
 */
export function withQuotedPlaceholders(given: string): string {
  if (!/[<[{]/.test(given)) return given;
  const isOfDocker = /^\s*(?:sudo +)?docker /.test(given);
  // Normalize placeholders first: some tutorials use double brackets or other brackets, or put a note inside.
  const line = given
    .replace(/^[^"]*/, (start) => (isOfDocker ? plainer(start) : start))
    .replace(inOtherBrackets, (whole, name = '') =>
      (isOfDocker ? isOfObject.test(name) : /^\s*curl /.test(given) && ofAddress.test(name)) ? `<${name}>` : whole,
    )
    .replace(/<<([a-z][\w .-]*)>>(?!\S)(?<=\bdocker .*<<.*)/gi, (_, name) => `<${name.replace(/ (?=\d$)/, '-')}>`);
  // Leave quoted text alone if it continues on the next line or contains a command with its own quotes, as it may have
  // HTML tags.
  const open = line.replace(quotedOrPlaceholder, (text) => ' '.repeat(text.length)).search(/["']/);
  if (open >= 0) return withQuotedPlaceholders(line.slice(0, open)) + line.slice(open);
  if (line.match(quotedOrPlaceholder)?.some((text) => /^".*(?:\$\([^)]*|`[^`]*)$/s.test(text))) return line;
  const isLogin = /^\s*(?:docker-machine )?ssh .*\bdocker /s.test(line);
  // `watch` and `sh -c` pass a quoted command to another shell, so its placeholders need escaping.
  const hasShell = /^\s*(?:watch |docker exec .* (?:ba)?sh -c )/.test(line);
  const escaped = (text: string) => text.replace(everyPlaceholder, (name) => name.replace(/[<> ]/g, '\\$&'));
  return line.replace(quotedOrPlaceholder, (text, at: number) => {
    if (hasShell && /^["'](?:curl|docker) [^"']*["']$/.test(text)) return escaped(text);
    const isFar = isLogin && /\bdocker /.test(line.slice(0, at + text.length));
    if (text.startsWith('<')) return `'${isFar ? escaped(text) : text}'`;
    return isFar && /^["'](?:sudo +)?docker [^"']*["']$/.test(text) ? escaped(text) : text;
  });
}

const ofAddress = /(?<![a-z])(?:ip|(?:ip)?addr(?:ess)?|host(?:name)?|x{1,3}$)(?![a-z])/i;

/** Returns true if a placeholder in an argument stands for the address of the local machine or of any node. */
function isAddress(name: string, argv: readonly string[], at: number): boolean {
  const word = argv[at]!;
  if (argv[0] === 'docker')
    return /^--(?:advertise|data-path|listen)-addr\b/.test(word.startsWith('-') ? word : argv[at - 1]!);
  const isHost = word.replace(/^https?:\/\//i, '').startsWith(name) && ofAddress.test(name);
  return isHost && /^(?:ab|curl|nc|nmap|ping|telnet|wget)$/.test(argv[0]!);
}

/** Matches a host placeholder without brackets: `MANAGER_IP`, `your-server-ip` or `x.x.x.x`, but not `ip-10-0-0-1`. */
const bareAddress =
  /(?<=^(?:https?:\/\/|--[a-z-]+=)?)\[?(?:[a-z]+\d*[_-])*(?:(?:ip(?:addr(?:ess)?)?|address(?=[_-]of))(?:[_-][a-z]+\d*)*|(?:(?:[\dx]{1,3}\.){3}|(?:x{2,3}\.){2})x{1,3})\]?(?=$|[:/])/gi;

/**
 * Returns true if a docker argument is an image name with a placeholder for the reader's account:
 * `<username>/shop:<tag>`.
 */
const isImage = (argv: readonly string[], word: string): boolean =>
  argv[0] === 'docker' &&
  /^(?:[\w.:-]+\/)?<[^>]*(?:user|account|hub|login|namespace|registry|repo|your)[^>]*>\/(?:[\w.:/-]|<[^>]*>)+$/i.test(
    word,
  );

/** Returns true if a docker argument is the name of a new service, container, network, volume or stack. */
const isNewName = (argv: readonly string[], at: number): boolean =>
  argv[0] === 'docker' &&
  (/^--(?:name|network)=/.test(argv[at]!) ||
    /^--(?:name|network)$/.test(argv[at - 1]!) ||
    (/^(?:network|volume) create$/.test(`${argv[1]} ${argv[2]}`) && at === argv.length - 1) ||
    (argv[1] === 'stack' &&
      argv[2] === 'deploy' &&
      at === argv.length - 1 &&
      !/^-(?:c|-compose-file)$/.test(argv[at - 1]!)));

/** Returns the placeholder in a docker argument that stands for a number of replicas. */
function countIn(argv: readonly string[], at: number): string | undefined {
  const isCount =
    argv[at - 1] === '--replicas' || /^--replicas=/.test(argv[at]!) || (argv[2] === 'scale' && argv[at]!.includes('='));
  const value = argv[at]!.replace(/^.*=/, '');
  return argv[0] === 'docker' && isCount && /^(?:<.*>|[nx]|(?:num|count|replica)[a-z_-]*)$/i.test(value)
    ? value
    : undefined;
}

/** Returns the address of the machine that a placeholder names, or else of the machine that the command runs on. */
function* ownAddress(process: Process, name: string): Run<string | undefined> {
  const named =
    process.argv[0] === 'docker' ? undefined : yield* process.outside!.machine(process, loginName(name), true);
  if (named) return named.address;
  // For an engine inside a container, use `eth0`: docker accepts an interface name in place of an address.
  if (process.argv[0] === 'docker' && process.argv.includes('exec')) return 'eth0';
  const engine = process.argv[0] === 'docker' ? process.env.get('DOCKER_HOST') : undefined;
  const host = /^\w+:\/\/(?:.*@)?([^:/]+)/.exec(engine ?? '')?.[1] ?? process.hostname;
  const own = yield* process.outside!.machine(process, host, true);
  // Prefer the address that the tutorial has already made this machine advertise.
  const node =
    own && process.argv[0] === 'docker' ? yield* ownMachine(derive(process, { hostname: own.name })) : undefined;
  return node?.advertised ?? own?.address;
}

/** Returns true if a word is a host in `/etc/hosts` or the value of an option, and so isn't a placeholder. */
function isKnown(process: Process, word: string): boolean {
  const isValue =
    process.argv[0] !== 'docker' && /^-[A-HOTXbdeouw]$/.test(process.argv[process.argv.indexOf(word) - 1] ?? '');
  return isValue || (process.fs.read('/etc/hosts') ?? '').split(/\s/).includes(word);
}

export const lowercaseWords = (text: string): readonly string[] => text.toLowerCase().match(/[a-z\d]+/g) ?? [];

/** Turns a placeholder into a name for a machine, a user or part of an image: `<Worker 1 IP>` becomes `worker-1`. */
const loginName = (name: string): string =>
  lowercaseWords(name)
    .filter((word) => !/^(?:ip|addr|address|of|public|private|the|your)$/.test(word))
    .join('-') || 'server';

export const substitutions = /\$\((?:[^()]|\([^()]*\))*\)|`[^`]*`/g;

/**
 * Returns true if the tutorial's author typed this argument, in the command or as a variable's value. Other arguments,
 * such as table headers, come from a command's output. `commands` is the text of the tutorial's commands.
 */
export function isTyped({ written }: Process, word: string, commands: string): boolean {
  if (word.startsWith('<')) return !/^<(?:nil|no value|none)>$/.test(word);
  const whole = new RegExp(`(?<![\\w$-])${word.replace(/\W/g, '\\$&')}(?![\\w-])`);
  const has = (text: string) => whole.test(text.replace(substitutions, ''));
  const values = () => commands.match(/(?<=(?:^|[;&'])[ \t]{0,40}(?:export )?\w{1,60}=|\bfor \w+ in )[^\n;#]*/gm) ?? [];
  // IDs and generated names can't be table headers, so it doesn't matter how they reached the command.
  return (
    whole.test(commands) && (!written || /^[a-z\d]*[\d_][a-z\d_]*$/.test(word) || has(written()) || values().some(has))
  );
}

/** Wraps a program to fill in placeholders for addresses, names and numbers of replicas. */
export const withAddresses = (program: Program, commands: () => string): Program =>
  function* (process): Run {
    const argv = [...process.argv];
    if (!/^(?:ab|curl|docker|nc|nmap|ping|ssh|telnet|wget)$/.test(argv[0]!)) return yield* finish(program, process);
    const login =
      argv[0] === 'ssh'
        ? argv.findLastIndex((word, at) => /@|^</.test(word) && sshRemoteCommand(argv.slice(1, at + 1))?.length === 0)
        : -1;
    for (const [at, word] of process.argv.entries())
      for (const [name] of [...word.matchAll(everyPlaceholder), ...(at === login ? [] : word.matchAll(bareAddress))]) {
        if (!isTyped(process, name, commands())) continue;
        const isName = at === login || isImage(argv, word) || isNewName(argv, at);
        if (!name.startsWith('<') && (isName || isKnown(process, name))) continue;
        const isPlace = isAddress(name, argv, at);
        let value: string | undefined;
        if (isPlace && argv[0] === 'docker' && word.endsWith(`:${name}`)) value = '2377';
        else if (isName) value = loginName(name);
        else if (isPlace) value = yield* ownAddress(process, name);
        else if (/^<.*\.\w+>$/.test(word) && process.fs.exists(normalizePath(word.slice(1, -1), process.cwd)))
          value = word.slice(1, -1);
        if (value === undefined) continue;
        argv[at] = argv[at]!.replace(name, value + (/:\d+(?=>$)/.exec(name)?.[0] ?? ''));
        sayGuess(process, `# ${name} is a placeholder of the page: here it is ${value}\n`);
      }
    for (const [at, word] of argv.entries()) {
      const name = countIn(argv, at);
      if (name === undefined || !isTyped(process, name, commands())) continue;
      argv[at] = `${word.slice(0, -name.length)}3`;
      sayGuess(process, `# ${name} is a placeholder of the page: here it is 3\n`);
    }
    return yield* finish(program, derive(process, { argv }));
  };
