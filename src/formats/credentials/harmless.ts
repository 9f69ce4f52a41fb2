// Patterns of values that are always safe to show.

const simple = [
  /^[-+]?\d{1,12}(?:\.\d{1,6})?(?:%| ?[kmgt]i?b?|b)?$/i,
  /^(?:\d{1,9}(?:\.\d{1,6})?(?:[num]?s|[mhdw])){1,4}$/,
  /^v?\d{1,4}(?:\.\d{1,4}){0,3}(?:\/\d\d?|(?:-[a-z]{2,10}[\d.]{0,5}){1,2})?$/,
  /^(?:|\*|y|n|yes|no|true|false|on|off|none|trace|debug|info|warn|warning|error|utc|utf-?8|production|development)$/i,
  /^(?:C|[a-z]{2}_[A-Z]{2})(?:\.(?:UTF-8|utf8))?$/,
  /^(?:Africa|America|Asia|Atlantic|Australia|Etc|Europe|Pacific)\/[A-Za-z_]{1,20}$/,
  /^(?:json|text|xml|yaml|csv|logfmt|console|plain(?:text)?|std(?:out|err)|tcp|udp|https?|grpc|ssl|(?:start)?tls|fatal|critical|notice)$/i,
  /^(?:s3|ec2|k8s|h2c?|ipv[46]|oauth2|sqlite3|utf8mb4|latin1|base64|md5|sha\d{1,3}|[hre]s(?:256|384|512)|a(?:md|rm)64|x86_64|ext4|tlsv1\.\d)$/i,
  /^(?:[\d*?/,-]{1,20}|[A-Z]{3}(?:[-,][A-Z]{3})*)(?: (?:[\d*?/,LW#-]{1,20}|[A-Za-z]{3}(?:[-,][A-Za-z]{3})*)){4,6}$(?<=[*?].*)/,
  /^@(?:hourly|daily|midnight|weekly|monthly|yearly|every (?:\d{1,4}[smh]){1,3})$/,
  /^(?:(?:-Xm[snx]\d+[kmg]?|-Xss\d+[km]|-XX:[+-][A-Za-z]\w{2,40}|-XX:\w{3,40}=[\d.]{1,6}[kmg]?|-server|--max[-_]old[-_]space[-_]size=\d+)(?: +|$))+$/i,
  /^(?!.*(?:secret|passw|token))[a-z]{1,19}(?:[-_][a-z]{1,15}){0,2}(?:[-_]\d\d?)?$/,
];

const part =
  /^(?:[A-Z]?[a-z]{0,19}\d{0,2}|\d{1,8}|[a-z]{1,8}\d\d?[a-z]|[A-Z]{1,10}|[a-z]{0,12}(?:[A-Z][a-z]{2,12}){1,4})$/;

/**
 * Returns true if a name consists of words and small numbers, such as `db1`, `MyShop` or `app-2.conf`, unlike a
 * generated token.
 */
export const isWordy = (name: string): boolean => name.split(/[-_.]/).every((word) => part.test(word));

const isPath = (value: string): boolean =>
  /^(?:~|\.{0,2})\//.test(value) && value.replace('~', '').split(/:?\//).every(isWordy);

const isHost = (host: string): boolean =>
  /^\[[\da-f:]+\]$/i.test(host) || (host === host.toLowerCase() && isWordy(host));

/** Returns true for a host with a port or domain. A bare name such as `hunter2` may be a password. */
const isAddress = (value: string): boolean =>
  /:\d{1,5}$|\.[a-z][a-z_-]+$|^[\d.]+$/.test(value) && isHost(value.replace(/:\d{1,5}$/, ''));

function isPlainUrl(value: string): boolean {
  const [, host, path = '/'] = /^(?:jdbc:)?[a-z][a-z\d+]*:\/\/([^/]*?)(?::\d{1,5})?(\/.*)?$/.exec(value) ?? [];
  return host !== undefined && isHost(host) && isPath(path);
}

/**
 * Returns true for a number, boolean, size, duration, schedule, lower-case or technical word, memory option, path, host
 * and port, or URL without user, query or token.
 */
export const isHarmless = (value: string): boolean =>
  value.length <= 500 &&
  (simple.some((form) => form.test(value)) ||
    isPath(value) ||
    value.split(',').every((item) => isAddress(item) || isPlainUrl(item)));
