// Finds credentials in commands, labels, options and lines of logs. A NUL parts the words of a command that has no shell.

import { isWordy } from './harmless';
import { isCredentialOption } from './names';

export type Span = readonly [start: number, end: number];

/** The first group of each is a credential. */
const shapes = [
  /(-----BEGIN [A-Z ]*PRIVATE KEY-----[^\0]*?(?:-----END [A-Z ]*-----|(?=\0)|$))/dg,
  /:\/\/[^\s\0/:]{0,200}:(?!\d+[/,])([^\s\0/]{1,500}|[^\s\0@]{1,500})@/dg,
  /\w:(?!\/\/)([^\s\0]{1,200})@(?:tcp|unix)\(/dg,
  /:thin:\w+\/([^\s\0@]{1,200})@/dg,
  /(\$\$?(?:apr1|2[abxy]?|[156y]|argon2id?)\$[\w$./+=]{6,}|\{SHA\}[\w+/=]+|\bJDJ[hi5]J[\w+/=]{40,})/dg,
  /(?<![\w-])((?:gh[opsur]_|github_pat_|glpat-|xox[a-z]-|[sr]k_(?:live|test)_|sk-|dckr_pat_|hvs\.|AKIA|AIza|SWMTKN-|SWMKEY-|eyJ)[\w.+/-]{12,}=*)/dg,
  /\bBearer +(?![a-z]+(?![\w.-]))([\w.~+/=-]+)/dg,
  /\b(?:identified(?: with \w+)? by|password) +'([^'\0]+)'/dgi,
];

const optionOf = (programs: string, option: string): RegExp =>
  new RegExp(`\\b(?:${programs})\\b(?:(?![;&|] )[^\\n]){0,300}?[\\s\\0](?:${option})`, 'g');

/** A credential follows each of these. */
const cues = [
  optionOf('mysql\\w*|mariadb', '-p(?![\\s\\0])'),
  optionOf('(?:redis|valkey|keydb)-(?:cli|benchmark)', '(?:-a|AUTH|auth)[ \\0]+'),
  optionOf('mongo(?:sh|dump|restore|export|import)?|sshpass|login|cqlsh|cypher-shell|rabbitmqadmin', '-p[ \\0]*'),
  optionOf('sqlcmd|mosquitto_[ps]ub', '-P[ \\0]*'),
  optionOf('ldap[a-z]+', '-w[ \\0]+'),
  optionOf('curl|etcdctl', `(?:-[a-zA-Z]*u|--(?:proxy-)?user)[ \\0=]*["']?[^\\s\\0:]{0,100}:`),
  optionOf('rabbitmqctl', '(?:add_user|change_password)[ \\0]+[^\\s\\0]+[ \\0]+'),
  optionOf('htpasswd', '-[a-zA-Z]*b[a-zA-Z]*[ \\0]+(?:[./][^\\s\\0]*[ \\0]+)?[^\\s\\0]+[ \\0]+'),
  optionOf('mc', '(?:set|add)(?:[ \\0]+[^\\s\\0]+){3}[ \\0]+'),
  /\b(?:requirepass|masterauth|auth-pass [\w-]+) +/g,
];

/** `name=`, `"name": `, `Header: Bearer ` and `--name `. */
const named =
  /(?<![\w.-])(?:([\w.-]{1,200})(?:\\?["'])?(?:=| = |: +|(?<=["']|-[Kk]ey|-[Tt]oken|ization):)(?:(?:Bearer|Basic|[Tt]oken) )?|(--?(?!-|no-|skip-|enable-|disable-|with-)[\w.-]{2,200})(?: +|\0|", ?(?="))(?!"?--))/g;

const quoted = /\\"([^"\0]*)\\"|"((?:[^"\\\0]|\\.)*)"|'([^'\0]*)'/dy;
const wholeWord = /[^\0]*/y;
const listMember = /[^\s\0"',]*/y;
const bare = /(?:(?![,;&|](?:[\s\0&|"']|$|[\w .-]{1,40}=))[^\s\0"'`])*/y;

/** The value that starts at a place, without its quotes. */
function valueAt(text: string, start: number, form: RegExp): Span {
  quoted.lastIndex = start;
  const inQuotes = quoted.exec(text)?.indices?.slice(1).find(Boolean);
  if (inQuotes) return inQuotes;
  form.lastIndex = start;
  const [value] = form.exec(text)!;
  const closes = form === bare && value.endsWith(')') && value.split(')').length > value.split('(').length;
  return [start, start + value.length - Number(closes)];
}

/** Whether a value comes from a variable, a command or a template. */
export const isComputed = (value: string): boolean =>
  /^\$\$?(?:[A-Z_][A-Z\d_]*$|[a-z_]+$|\d$|\{\w+(?:\}|:?\?)|\()|^`|^\{\{|^(?:os\.(?:environ|getenv)|process\.env|(?:open|getenv)\()/.test(
    value,
  );

function* namedValues(text: string): Generator<Span> {
  let end = 0;
  for (const { 0: all, 1: key, 2: flag, index } of text.matchAll(named)) {
    const name = key ?? flag!;
    // The name alone decides first, so that a long text with many pairs is read once.
    if (index < end || !isCredentialOption(name, '?')) continue;
    const isWhole = all.endsWith('\0') || (text[index - 1] === '\0' && key?.startsWith('-'));
    const span = valueAt(text, index + all.length, isWhole ? wholeWord : text[index - 1] === ',' ? listMember : bare);
    const value = text.slice(...span);
    if (!isCredentialOption(name, value) || /^[{[]$/.test(value)) continue;
    end = span[1];
    yield span;
  }
}

/** Generated tokens in the user, path and query of URLs, as webhooks have them. */
function* urlTokens(text: string): Generator<Span> {
  for (const url of text.matchAll(/:\/\/[^\s\0"'`]+/g))
    for (const { 0: token, index } of url[0].matchAll(/(?<=:\/\/)[\w-]{8,}(?=@)|(?<=[^/][/=:])(?<!sha256:)[\w-]{16,}/g))
      if (!isWordy(token)) yield [url.index + index, url.index + index + token.length];
}

/** The places of the credentials in a text, in order and apart from each other. */
export function credentialsIn(text: string): Span[] {
  const found = [...namedValues(text), ...urlTokens(text)];
  for (const shape of shapes) for (const { indices } of text.matchAll(shape)) found.push(indices![1]!);
  for (const cue of cues)
    for (const { 0: all, index } of text.matchAll(cue))
      found.push(valueAt(text, index + all.length, /\0(?:-p)?$/.test(all) ? wholeWord : bare));
  const spans: [number, number][] = [];
  for (const [start, end] of found.sort((a, b) => a[0] - b[0])) {
    if (start === end || isComputed(text.slice(start, end))) continue;
    const last = spans.at(-1);
    if (last && start <= last[1]) last[1] = Math.max(last[1], end);
    else spans.push([start, end]);
  }
  return spans;
}
