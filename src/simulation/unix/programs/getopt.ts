import { singleQuoted } from '../../../formats/words';
import type { Program } from '../process';

/**
 * Parses an option list such as `verbose,name:,colour::`. Maps each name to `:` (requires a value), `::` (optional
 * value) or an empty string.
 */
function readSpec(text: string, isLong: boolean): Map<string, string> {
  const found = isLong ? text.split(/[, ]+/).filter((one) => one !== '') : (text.match(/[^:]:{0,2}/g) ?? []);
  return new Map(found.map((one) => [one.replace(/:+$/, ''), one.slice(one.replace(/:+$/, '').length)]));
}

/** util-linux's `getopt -o SHORT [-l LONG] [-n NAME] -- ARGS` prints a script's arguments in normalized order. */
export const getopt: Program = ({ argv, stdout, stderr }) => {
  const own = argv.slice(1);
  let [short, long, name, quiet, unquoted, ordered, given] = ['', '', 'getopt', false, false, false, false];
  // In the old syntax, getopt has no options of its own and quotes nothing.
  unquoted = !own[0]?.startsWith('-');
  let alternative = false;
  while (own[0] !== undefined && /^-./.test(own[0])) {
    const word = own.shift()!;
    if (word === '--') break;
    const [, letter = '', longName = '', direct] = /^(?:-(\w)|--([\w-]+))(?:=?([\s\S]+))?$/.exec(word) ?? [];
    // getopt's own options may be abbreviated, such as `--long` for `--longoptions`.
    const ownOptions = ['options', 'longoptions', 'name', 'shell', 'quiet', 'unquoted', 'Test', 'alternative'];
    const option =
      letter || (ownOptions.find((one) => longName !== '' && one.toLowerCase().startsWith(longName))?.[0] ?? '');
    if (option === 'T') return 4;
    if (/[aqu]/.test(letter) && direct) own.unshift(`-${direct}`);
    if (option === 'q') quiet = true;
    else if (option === 'a') alternative = true;
    else if (option === 'u') unquoted = true;
    else if ('olns'.includes(option) && option !== '') {
      const value = direct ?? own.shift() ?? '';
      if (option === 'o') [short, given] = [value, true];
      else if (option === 'l') long += `,${value}`;
      else if (option === 'n') name = value;
    }
  }
  // Without `-o`, the first argument lists the short options.
  if (!given) short = own.shift() ?? '';
  if (own[0] === '--') own.shift();
  if (short.startsWith('+')) ordered = true;
  const letters = readSpec(short.replace(/^[+-]/, ''), false);
  const names = readSpec(long, true);
  const shown = (text: string) => (unquoted ? text : singleQuoted(text));
  const options: string[] = [];
  const rest: string[] = [];
  let status = 0;
  const complain = (text: string): void => {
    if (!quiet) stderr(`${name}: ${text}\n`);
    status = 1;
  };
  const put = (option: string, takes: string, direct: string | undefined, what: string): void => {
    options.push(option);
    if (takes === '') return;
    const value = direct ?? (takes === ':' ? own.shift() : '');
    if (value !== undefined) {
      options.push(shown(value));
      return;
    }
    options.pop();
    complain(option.startsWith('--') ? `option ${what} requires an argument` : `option requires an argument ${what}`);
  };
  while (own.length > 0) {
    const word = own.shift()!;
    if (word === '--') {
      rest.push(...own.splice(0));
      break;
    }
    const [, dashes, wanted = '', direct] = /^(--?)([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const fits = names.has(wanted) ? [wanted] : [...names.keys()].filter((one) => one.startsWith(wanted));
    // With `-a`, a single dash also starts a long option, unless only a short option matches.
    const isLetter = letters.has(word[1] ?? '') && (word.length === 2 || fits.length === 0);
    if (dashes === '--' || (dashes && alternative && !isLetter)) {
      if (fits.length === 0) complain(`unrecognized option '${dashes}${wanted}'`);
      else if (fits.length > 1)
        complain(`option '--${wanted}' is ambiguous; possibilities: ${fits.map((one) => `'--${one}'`).join(' ')}`);
      else if (direct !== undefined && names.get(fits[0]!) === '')
        complain(`option '--${fits[0]}' doesn't allow an argument`);
      else put(`--${fits[0]}`, names.get(fits[0]!)!, direct, `'--${fits[0]}'`);
    } else if (/^-./.test(word)) {
      for (let at = 1; at < word.length; at++) {
        const letter = word[at]!;
        const takes = letters.get(letter);
        if (takes === undefined) complain(`invalid option -- '${letter}'`);
        else put(`-${letter}`, takes, takes === '' ? undefined : word.slice(at + 1) || undefined, `-- '${letter}'`);
        if (takes) break;
      }
    } else {
      rest.push(word);
      if (ordered) rest.push(...own.splice(0));
    }
  }
  stdout(` ${[...options, '--', ...rest.map(shown)].join(' ')}\n`);
  return status;
};
