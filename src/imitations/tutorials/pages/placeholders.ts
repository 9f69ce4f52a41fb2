import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { afterLogin } from '../../../terminal/tools/login';
import { ownMachine } from '../../../terminal/tools/own-machine';
import { sayGuess } from '../notes';

/** The place where a page wants its reader's own value, as `<MANAGER-IP>` and `<id of the node>`, but not `<dump.sql 2>&1`. */
export const placeholder =
  /(?<!<)<[a-z\P{ASCII}](?:(?:[\w\P{ASCII} ./|-]|(?<=\w)'(?=s ))*[\w\P{ASCII}])?(?::\d+|:port|\.{3})?(?<! \d)>(?![a-z\d&>])/iu;

/** `[service-id]` and `{node name}` as a word, or a text in quotes. */
const inOtherBrackets =
  /'[^']*'|"(?:\\.|[^"\\])*"|(?<=\s|-addr=|\/\/)[[{]([a-z\P{ASCII}](?:[\w\P{ASCII} |/-]|\.\b){0,40})[\]}](?=$|[\s=:/])/giu;
const isOfObject =
  /config|container|secret|service|stack|volume|network|node|task|worker|manager|token|(?<![a-z])(?:id|ip|(?:host)?name)(?![a-z])|[\u0080-\uffff]/i;

const everyPlaceholder = new RegExp(placeholder, 'giu');
const quotedOrPlaceholder = new RegExp(`'[^']*'|"(?:\\\\[^]|[^"\\\\])*"|\\s#.*|${placeholder.source}`, 'giu');

/** A text whose placeholders have no parentheses, apostrophes and last blanks. Two Korean words are one. */
const plainer = (text: string): string =>
  text
    .replace(/(\s<[\w-]+(?: [\w-]+){0,5}) ?\([\w ,.]*\)(?=>)/g, '$1')
    .replace(/(\s<[a-z][\w-]*(?: [\w-]+){0,3}) +>(?=\s*$|=)/gi, '$1>')
    .replace(/([\uac00-\ud7a3]) (?=[\uac00-\ud7a3]+\s*$)/, (both, end) =>
      / (?:node|service|stack) (?:inspect|logs|ps|rm) /.test(text) ? end : both,
    )
    .replace(everyPlaceholder, (name) => name.replaceAll("'s ", ' '));

/** A command of a page with its placeholders in quotes: a shell takes them for redirections. So does the shell behind a login. */
export function withQuotedPlaceholders(given: string): string {
  if (!/[<[{]/.test(given)) return given;
  const isOfDocker = /^\s*(?:sudo +)?docker /.test(given);
  // Some pages double the brackets, have other ones, or a remark within.
  const line = given
    .replace(/^[^"]*/, (start) => (isOfDocker ? plainer(start) : start))
    .replace(inOtherBrackets, (whole, name = '') =>
      (isOfDocker ? isOfObject.test(name) : /^\s*curl /.test(given) && ofAddress.test(name)) ? `<${name}>` : whole,
    )
    .replace(/<<([a-z][\w .-]*)>>(?!\S)(?<=\bdocker .*<<.*)/gi, (_, name) => `<${name.replace(/ (?=\d$)/, '-')}>`);
  // A text that goes on in the next line, or has a command with quotes within, may have tags of HTML.
  const open = line.replace(quotedOrPlaceholder, (text) => ' '.repeat(text.length)).search(/["']/);
  if (open >= 0) return withQuotedPlaceholders(line.slice(0, open)) + line.slice(open);
  if (line.match(quotedOrPlaceholder)?.some((text) => /^".*(?:\$\([^)]*|`[^`]*)$/s.test(text))) return line;
  const isLogin = /^\s*(?:docker-machine )?ssh .*\bdocker /s.test(line);
  // These give a quoted command to a shell.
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

/** Whether a placeholder in a word of a command stands for the address of a machine: its own, or any node's. */
function isAddress(name: string, argv: readonly string[], at: number): boolean {
  const word = argv[at]!;
  if (argv[0] === 'docker')
    return /^--(?:advertise|data-path|listen)-addr\b/.test(word.startsWith('-') ? word : argv[at - 1]!);
  const isHost = word.replace(/^https?:\/\//i, '').startsWith(name) && ofAddress.test(name);
  return isHost && /^(?:ab|curl|nc|nmap|ping|telnet|wget)$/.test(argv[0]!);
}

/** A placeholder without brackets, where a command has a host: `MANAGER_IP`, `your-server-ip` and `x.x.x.x`, but not `ip-10-0-0-1`. */
const bareAddress =
  /(?<=^(?:https?:\/\/|--[a-z-]+=)?)\[?(?:[a-z]+\d*[_-])*(?:(?:ip(?:addr(?:ess)?)?|address(?=[_-]of))(?:[_-][a-z]+\d*)*|(?:(?:[\dx]{1,3}\.){3}|(?:x{2,3}\.){2})x{1,3})\]?(?=$|[:/])/gi;

/** Whether a word of a docker command is the name of an image with the reader's account in it: `<username>/shop:<tag>`. */
const isImage = (argv: readonly string[], word: string): boolean =>
  argv[0] === 'docker' &&
  /^(?:[\w.:-]+\/)?<[^>]*(?:user|account|hub|login|namespace|registry|repo|your)[^>]*>\/(?:[\w.:/-]|<[^>]*>)+$/i.test(
    word,
  );

/** Whether a word of a docker command gives a new service, container, network, volume or stack its name. */
const isNewName = (argv: readonly string[], at: number): boolean =>
  argv[0] === 'docker' &&
  (/^--(?:name|network)=/.test(argv[at]!) ||
    /^--(?:name|network)$/.test(argv[at - 1]!) ||
    (/^(?:network|volume) create$/.test(`${argv[1]} ${argv[2]}`) && at === argv.length - 1) ||
    (argv[1] === 'stack' &&
      argv[2] === 'deploy' &&
      at === argv.length - 1 &&
      !/^-(?:c|-compose-file)$/.test(argv[at - 1]!)));

/** The placeholder in a word of a docker command that stands for a number of replicas. */
function countIn(argv: readonly string[], at: number): string | undefined {
  const isCount =
    argv[at - 1] === '--replicas' || /^--replicas=/.test(argv[at]!) || (argv[2] === 'scale' && argv[at]!.includes('='));
  const value = argv[at]!.replace(/^.*=/, '');
  return argv[0] === 'docker' && isCount && /^(?:<.*>|[nx]|(?:num|count|replica)[a-z_-]*)$/i.test(value)
    ? value
    : undefined;
}

/** The address of the machine that a placeholder names, else of the one that the command is for. */
function* ownAddress(process: Process, name: string): Run<string | undefined> {
  const named =
    process.argv[0] === 'docker' ? undefined : yield* process.outside!.machine(process, loginName(name), true);
  if (named) return named.address;
  // An engine in a container takes the name of its interface for its address.
  if (process.argv[0] === 'docker' && process.argv.includes('exec')) return 'eth0';
  const engine = process.argv[0] === 'docker' ? process.env.get('DOCKER_HOST') : undefined;
  const host = /^\w+:\/\/(?:.*@)?([^:/]+)/.exec(engine ?? '')?.[1] ?? process.hostname;
  const own = yield* process.outside!.machine(process, host, true);
  // A swarm goes on with the address that the page has given its machine.
  const node =
    own && process.argv[0] === 'docker' ? yield* ownMachine(derive(process, { hostname: own.name })) : undefined;
  return node?.advertised ?? own?.address;
}

/** Whether a word has an address in `/etc/hosts`, or is the value of an option. */
function isKnown(process: Process, word: string): boolean {
  const isValue =
    process.argv[0] !== 'docker' && /^-[A-HOTXbdeouw]$/.test(process.argv[process.argv.indexOf(word) - 1] ?? '');
  return isValue || (process.fs.read('/etc/hosts') ?? '').split(/\s/).includes(word);
}

export const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[a-z\d]+/g) ?? [];

/** A name for a machine, a user or a part of an image's name: `<Worker 1 IP>` is `worker-1`. */
const loginName = (name: string): string =>
  wordsOf(name)
    .filter((word) => !/^(?:ip|addr|address|of|public|private|the|your)$/.test(word))
    .join('-') || 'server';

export const substitutions = /\$\((?:[^()]|\([^()]*\))*\)|`[^`]*`/g;

/**
 * Whether a page's author has typed a word of a command: there, or as the value of a variable. Other words come from a command's output,
 * as the headers of a list do. `commands` are those of the page.
 */
export function isTyped({ written }: Process, word: string, commands: string): boolean {
  if (word.startsWith('<')) return !/^<(?:nil|no value|none)>$/.test(word);
  const whole = new RegExp(`(?<![\\w$-])${word.replace(/\W/g, '\\$&')}(?![\\w-])`);
  const has = (text: string) => whole.test(text.replace(substitutions, ''));
  const values = () => commands.match(/(?<=(?:^|[;&'])[ \t]{0,40}(?:export )?\w{1,60}=|\bfor \w+ in )[^\n;#]*/gm) ?? [];
  // IDs and made-up names look like no header, and reach a command in any way.
  return (
    whole.test(commands) && (!written || /^[a-z\d]*[\d_][a-z\d_]*$/.test(word) || has(written()) || values().some(has))
  );
}

/** Puts an address, a name or a number where a page asks for one. */
export const withAddresses = (program: Program, commands: () => string): Program =>
  function* (process): Run {
    const argv = [...process.argv];
    if (!/^(?:ab|curl|docker|nc|nmap|ping|ssh|telnet|wget)$/.test(argv[0]!)) return yield* finish(program, process);
    const login =
      argv[0] === 'ssh'
        ? argv.findLastIndex((word, at) => /@|^</.test(word) && afterLogin(argv.slice(1, at + 1))?.length === 0)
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
