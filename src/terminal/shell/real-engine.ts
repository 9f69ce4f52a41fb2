// With a real engine, the system's files are real and the shell has no simulated machine. Imitated programs are refused
// then, since they would invent facts about the user's machine, claim changes that didn't happen, or write to /etc and
// /run.
import type { Program } from '../../simulation/unix';
import type { ShellMachine } from './machine';
import { toolNamed } from './programs';
import { isShellTool } from './tools';

/**
 * The programs allowed with a real engine: they do real work anywhere, or explain their own refusal. A new program is
 * refused until it is listed here.
 */
const genuine = new Set(
  (
    '[ ash awk base64 basename bash bc cat chmod cksum clear cls cmp column comm cp curl cut dash date dd diff dig dirname ' +
    'dialog docker dos2unix drill du echo egrep env envsubst expand expr factor false fgrep file find fold gawk getopt git grep ' +
    'gunzip gzip head help hexdump history host hostname htpasswd install ionice join jq json_pp less ll ln ls make man ' +
    'mawk md5sum mkdir mkfifo mktemp more mv nice nl nohup nslookup numfmt od openssl paste patch perl ping ping6 printenv ' +
    'printf pv pwd pwgen readlink realpath reset rev rm rmdir run-parts sed seq setsid sh sha1sum sha256sum sha512sum ' +
    'shasum shuf sleep sort split stat stdbuf strings stty sudo sync tac tail tar tee test time timeout touch tput tr ' +
    'traceroute tree true truncate tty unexpand uniq unix2dos unlink unzip usleep uuidgen watch wc wget whereis which ' +
    'whiptail whoami xargs xxd yes yq zcat zgrep zip zsh nawk ping4 rgrep zegrep zfgrep base32 iconv'
  ).split(' '),
);

/** The arguments with which an otherwise allowed program only imitates its effect, by program name. */
const imitated = new Map([
  ['cp', /^-[a-zA-Z]*l|^--link$/],
  ['date', /^(?:-s|--set)(?:=|$)/],
  ['git', /^(?:checkout|clone|config|fetch|pull|reset|stash|switch)$/],
  ['hostname', /^(?!-[fs]$|--(?:fqdn|short)$)/],
]);

/**
 * Returns a program that prints an error for a command that works only on a simulated machine, or undefined if the
 * command is allowed.
 */
export function realEngineRefusal(name: string, words: readonly string[], machine: ShellMachine): Program | undefined {
  const word = words.find((one) => imitated.get(name)?.test(one));
  const isKnown = toolNamed(name, machine) !== undefined || isShellTool(name);
  const printsJson = name.startsWith('python') && words[0] === '-m' && words[1] === 'json.tool';
  // `ln` without `-s` is refused, because our hard link would really be a copy.
  const isHardLink = name === 'ln' && !words.some((one) => /^-[a-zA-Z]*s|^--symbolic$/.test(one));
  const imitates = isHardLink || (isKnown && !genuine.has(name) && !printsJson);
  if (word === undefined && !imitates) return undefined;
  const command = word === undefined ? name : `${name} ${word}`;
  return ({ stderr }) => {
    stderr(`${command}: works on simulated machines only; this engine is a real one: use a terminal of your own\n`);
    return 126;
  };
}
