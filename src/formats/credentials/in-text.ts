// Finds credentials in commands, labels, options and log lines. NUL separates the arguments of a command that has no
// shell.

import { generatedWords } from './generated';
import { isHarmless } from './harmless';
import type { CredentialContext } from './known';
import { isInName, knownValues } from './known';
import { isCredentialOption } from './names';
import type { Span } from './span';
import { mergeSpans } from './span';
import { hostTokens, urlPasswords, urlTokens } from './urls';

/** Patterns whose first capture group is a credential. */
const shapes = [
  /(-----BEGIN [A-Z ]*PRIVATE KEY-----[^\0]*?(?:-----END [A-Z ]*-----|(?=\0)|$))/dg,
  /\w:(?!\/\/)([^\s\0]{1,200})@(?:tcp|unix)\(/dg,
  /(?<![\w:])[a-z]\w{0,60}:(?!\/\/)([^\s\0]{1,100}(?: [^\s\0:]{1,100}){1,3})@(?:tcp|unix)\(/dgi,
  /:thin:\w+\/([^\s\0@]{1,200})@/dg,
  /(\$\$?(?:apr1|2[abxy]?|[156y]|argon2id?)\$[\w$./+=]{6,}|\{SHA\}[\w+/=]+|\bJDJ[hi5]J[\w+/=]{40,})/dg,
  /(?<![\w-])((?:gh[opsur]_|github_pat_|glpat-|xox[a-z]-|[sr]k_(?:live|test)_|sk-|dckr_pat_|hvs\.|AKIA|AIza|SWMTKN-|SWMKEY-|eyJ)[\w.+/-]{12,}=*)/dg,
  /\bBearer +(?![a-z]+(?![\w.-]))([\w.~+/=-]+)/dg,
  /\b(?:(?<!\b(?:revision|migration|version|changeset|commit|object|resource|record) )identified(?: with \w+)? by|password) +'([^'\0]+)'/dgi,
];

const optionOf = (programs: string, option: string): RegExp =>
  new RegExp(`\\b(?:${programs})\\b(?:(?![;&|] )[^\\n]){0,300}?[\\s\\0](?:${option})`, 'g');

/** Patterns that directly precede a credential. */
const cues = [
  optionOf('mysql\\w*|mariadb', '-p(?![\\s\\0])'),
  optionOf('(?:redis|valkey|keydb)-(?:cli|benchmark)', '(?:-a|AUTH|auth)[ \\0]+'),
  optionOf('mongo(?:sh|dump|restore|export|import)?|sshpass|login|cqlsh|cypher-shell|rabbitmqadmin', '-p[ \\0]*'),
  optionOf('sqlcmd|bcp|mosquitto_[ps]ub|ipmitool|(?:un)?zip', '-P[ \\0]*'),
  optionOf('influx|doctl', '-t[ \\0=]+'),
  optionOf('influx[ \\0]+(?:setup|user)|couchbase-cli', '-p[ \\0=]+'),
  optionOf('smbclient', '-U[ \\0]*[^\\s\\0%]{1,100}%'),
  optionOf('ldap[a-z]+', '-w[ \\0]+'),
  optionOf('curl|etcdctl', `(?:-[a-zA-Z]*u|--(?:proxy-)?user)[ \\0=]*["']?[^\\s\\0:]{0,100}:`),
  optionOf('rabbitmqctl', '(?:add_user|change_password)[ \\0]+[^\\s\\0]+[ \\0]+'),
  optionOf('htpasswd', '-[a-zA-Z]*b[a-zA-Z]*[ \\0]+(?:[./][^\\s\\0]*[ \\0]+)?[^\\s\\0]+[ \\0]+'),
  optionOf('mc', '(?:set|add)(?:[ \\0]+[^\\s\\0]+){3}[ \\0]+'),
  /\b(?:requirepass|masterauth|auth-pass [\w-]+) +/g,
];

/**
 * Matches a name before its value: `name=`, `"name": `, `name:[`, `'name' => `, `<name>`, `Header: Bearer ` and `--name
 * `.
 */
const named =
  /(?<![\w.-])(?:([\w.-]{1,200})(?:\\?["']\]?)?( ?=> ?| ?:= ?|=| = | ?: +|:(?![:/])|(?<=<[\w.-]+)>)(?:\[(?=\w+ |\\?["']))?(?:(?:Bearer|Basic|[Tt]oken) )?|(--?(?!-|no-|skip-|enable-|disable-|with-)[\w.-]{2,200})(?: +|\0|", ?(?="))(?!"?--))/g;

/**
 * Matches the name in `password x`, `password is x` and `api_key x`. A bare `secret` or `key` doesn't count, as it
 * usually precedes an object's name.
 */
const spaced = /(?<![\w./-])(\w{0,60}(?:pass(?:w(?:or)?d|phrase)|token|_(?:key|secret)))(?: is| was)?[ \0]+/gi;

const quoted = /\\"([^"\0]*)\\"|"((?:[^"\\\0]|\\.)*)"|'([^'\0]*)'/dy;
const inElement = /[^<\0]*(?=<\/)|/y;
const wholeWord = /[^\0]*/y;
const listMember = /[^\s\0"',]*/y;
const bare = /(?:(?![,;&|](?:[\s\0&|"']|$|[\w .-]{1,40}=))[^\s\0"'`])*/y;

/** Patterns for a value with spaces in a connection string, up to the next setting. `{}` quotes a value in ODBC. */
const separated = {
  ';': /(?:\{[^}\n\0]{0,200}\}|[^;\n\0]{1,200})(?=; ?[a-z][\w ]{0,40}=)/iy,
  '&': /[^&\n\0"]{1,200}(?=&\w{1,40}=)/y,
  ',': /[^,\n\0"]{1,200}(?=,\w{1,40}=)/y,
};
const lastSetting = /(?:\{[^}\n\0]{0,200}\}|(?:(?!["'`](?!\w))[^;\n\0])*)/y;

/** Returns the pattern for the value at `start`, if the name at `index` is a setting of a connection string. */
function settingForm(text: string, index: number, start: number): RegExp | undefined {
  // Skips shell variables and options: their values end at a space, even if a semicolon follows later.
  if (/^(?!PWD=|PASSWORD=)[A-Z\d_]+=$|^-/.test(text.slice(index, start))) return undefined;
  const form = text[index - 1] === ',' ? separated[','] : separated[/[?&]/.test(text[index - 1] ?? '') ? '&' : ';'];
  form.lastIndex = start;
  if (form.test(text)) return form;
  return /=[^;\n\0]*; ?(?:\w+ )?$/.test(text.slice(Math.max(0, index - 200), index)) ? lastSetting : undefined;
}

/** Returns the span of the value at `start`, without its quotes. */
function valueAt(text: string, start: number, form: RegExp): Span {
  quoted.lastIndex = start;
  const inQuotes = quoted.exec(text)?.indices?.slice(1).find(Boolean);
  if (inQuotes) return inQuotes;
  form.lastIndex = start;
  const [value] = form.exec(text)!;
  return [start, start + (form === bare ? withoutClosers(value) : value).length];
}

/** Drops trailing brackets that were opened before the value. */
function withoutClosers(value: string): string {
  const [closers] = /[)\]}]{0,20}$/.exec(value.slice(-20))!;
  const open = value.split(/[([{]/).length - value.slice(0, value.length - closers.length).split(/[)\]}]/).length;
  return value.slice(0, value.length - Math.max(0, closers.length - Math.max(0, open)));
}

/** Returns true if a value comes from a variable, a command or a template. */
export const isComputed = (value: string): boolean =>
  /^\$\$?(?:[A-Z_][A-Z\d_]*$|[a-z_]+$|\d$|\{\w+(?:\}|:?\?)|\()|^`|^\{\{|^(?:os\.(?:environ|getenv)|process\.env|(?:open|getenv)\()/.test(
    value,
  );

/** Matches the prose that follows a credential's name in error messages. */
const prose = new RegExp(
  [
    // Matches a word followed by text that isn't another name-value pair: `permission denied`, `rpc error: code`.
    /(?:[A-Z]?[a-z]+(?:n't)?|E[A-Z]{3,}|oauth2|x509):? (?:(?:error|fail\w*|denied|refused|status|found|set|required|tcp|udp)\b|(?![\w.-]+[=:])[\w"'/])/,
    /(?:required|missing|expired|malformed|invalid(?:_[a-z]+)?|empty|unset|undefined|denied|[Uu]nauthorized|[Ff]orbidden)(?![^\s.,:)])/,
    /(?:null|<?nil>?|[Nn]one|EOF|[A-Z][A-Za-z]*(?:Error|Exception))(?![^\s.,:)])/,
    /[45]\d\d [A-Z]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'y',
);

/**
 * Returns true if the text after a credential's name and a colon describes the credential instead of being its value.
 */
function isAbout(text: string, name: string, span: Span, known: CredentialContext): boolean {
  const value = text.slice(...span).replace(/[:.]$/, '');
  if (/^\W{0,2}$/.test(value) || (value.startsWith('/') && isHarmless(value))) return true;
  const isName =
    known.names.has(value) || /^[A-Z]+(?:_[A-Z]+)+$/.test(value) || /_(?:password|secret|token|key)$/.test(value);
  if (isName && /^(?:secret|key|credential)s?$/i.test(name)) return true;
  prose.lastIndex = span[0];
  return text[span[0] - 1] === ' ' && prose.test(text);
}

function* namedValues(text: string, known: CredentialContext): Generator<Span> {
  let end = 0;
  for (const { 0: all, 1: key, 2: sign = '', 3: flag, index } of text.matchAll(named)) {
    const name = key ?? flag!;
    // Checks the name before finding its value, so that a long text with many name-value pairs is scanned only once.
    if (index < end || !isCredentialOption(name, '?')) continue;
    const isWhole = all.endsWith('\0') || (text[index - 1] === '\0' && key?.startsWith('-'));
    const setting = sign.trim() === '=' ? settingForm(text, index, index + all.length) : undefined;
    const plain = setting ?? (text[index - 1] === ',' ? listMember : bare);
    const form = sign === '>' ? inElement : isWhole ? wholeWord : plain;
    const span = valueAt(text, index + all.length, form);
    const value = text.slice(...span);
    if (!isCredentialOption(name, value) || /^[{[]$/.test(value)) continue;
    // Not credentials: `auth:8080` is an address, and `acme/token:1.2` an image.
    const isPlace = all === `${key}:` && (text[index - 1] === '/' || /^(?:v?[\d.]{1,8}|latest)(?:[/:,]|$)/.test(value));
    if (isPlace && !/pass|pwd/i.test(name)) continue;
    if (/: *$/.test(all) && isAbout(text, name, span, known)) continue;
    end = span[1];
    yield span;
  }
}

/**
 * Yields values that follow a credential's name after only a space. They must mix letters and digits to differ from
 * prose.
 */
function* spacedValues(text: string, known: CredentialContext): Generator<Span> {
  for (const { 0: all, 1: name, index } of text.matchAll(spaced)) {
    const span = valueAt(text, index + all.length, bare);
    const value = text.slice(...span);
    const isValue = /^[^-/(<[]/.test(value) && /\d/.test(value) && /[a-z]/i.test(value) && !/=.|:$/.test(value);
    if (isValue && !isHarmless(value) && isCredentialOption(name!, value) && !isInName(text, span, known)) yield span;
  }
}

/** Returns the spans of all credentials in a text, sorted and not overlapping. */
export function credentialsIn(text: string, known: CredentialContext, findsGenerated = true): Span[] {
  const found = [...namedValues(text, known), ...spacedValues(text, known), ...urlPasswords(text), ...urlTokens(text)];
  for (const shape of shapes) for (const { indices } of text.matchAll(shape)) found.push(indices![1]!);
  for (const cue of cues)
    for (const { 0: all, index } of text.matchAll(cue))
      found.push(valueAt(text, index + all.length, /\0(?:-p)?$/.test(all) ? wholeWord : bare));
  const unnamed = [...knownValues(text, known), ...hostTokens(text), ...(findsGenerated ? generatedWords(text) : [])];
  return mergeSpans([
    ...found.filter((span) => !isComputed(text.slice(...span))),
    ...unnamed.filter((span) => !isInName(text, span, known)),
  ]);
}
