// The settings of HAProxy that the simulation imitates, or that can't affect a route. A trial request names all others.

import { settingList } from '../../../../formats/proxies/known-settings';
import type { Files } from '../../../../simulation/unix/files';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { Line, Section } from './rules';
import { keywordArguments, testsOfCondition, undefinedAcls, wordAfter } from './rules';

/** In this list, a dot joins the two words of a keyword such as `option httplog`. */
const isListed = settingList(String.raw`
  daemon master-worker {user,group}=haproxy pidfile {nbthread,spread-checks}=[1-9]\d? hard-stop-after=TIME node description
  maxconn=[1-9]\d{0,4} ssl-default-{bind,server}-cipher* ssl-dh-param-file tune.ssl.* {ca,crt}-base
  ssl-default-bind-options=(?:\s?(?:no-sslv3|no-tlsv1[01]|no-tls-tickets|prefer-client-ciphers|ssl-min-ver\s\S+))+
  log log-{format,tag,send-hostname} capture unique-id-* stats monitor-uri {fullconn,backlog,retries}=\d+ enabled
  compression=algo(?:\s(?:gzip|deflate|raw-deflate|identity))+|type\s.+|offload http-reuse=never|safe|aggressive|always
  retry-on=(?:\s?(?:none|conn-failure|(?:empty|junk)-response|response-timeout|all-retryable-errors|50[0-4]))+
  mode=http|tcp acl {use,default}_backend=[\w.:-]+(?:\s.*)? redirect http-request.*
  balance=(?:roundrobin|static-rr|leastconn|first|source|uri|url_param|hdr|random)\b.* hash-type=consistent|map-based
  cookie=\S+\s(?:insert(?:\sindirect)?|prefix|rewrite)(?:\s(?:nocache|httponly|secure|dynamic|max\w+\s\d\w*))*
  dynamic-cookie-key stick-table=type\s.*size\s\d.* stick=on\ssrc
  timeout.{connect,client,server,queue,check,tunnel,tarpit,*-fin,http-request,http-keep-alive,resolve,retry}=TIME|[1-9]\d{2,}
  errorfile=\d+\s/usr/local/etc/haproxy/errors/\d+\.http
  option.{httplog,tcplog,dontlognull,dontlog-normal,log*,forwardfor,forwarded,redispatch,allbackups,abortonclose}
  option.{http-server-close,http-keep-alive,httpclose,http-buffer-request,*tcpka,contstats,tcp-check}
  option.httpchk=(?:(?:(?:GET|HEAD|OPTIONS)\s)?/\S*)? http-check.expect=status\s\d+
  http-check.send=(?:\s?(?:meth\s(?:GET|HEAD|OPTIONS)|uri\s/\S*|(?:ver\sHTTP/1\.1\s)?hdr\shost\s[\w.:-]+))+
  http-response.{set,add,del,replace}-header http-after-response.{set,add,del}-header
  nameserver=\S+\s127\.0\.0\.11:53 parse-resolv-conf resolve_retries hold accepted_payload_size`);

/** The options of a `bind` or `server` line that take no value. */
const switches = { bind: /^(?:ssl|v4v6|tfo)$/, server: /^(?:check|backup|disabled|enabled|ssl)$/ };
const isListedOption = settingList(String.raw`
  bind.{crt,name,ssl-min-ver} bind.alpn=.*http/1\.1.* server.cookie server.slowstart=TIME
  server.{rise,fall,id,port}=[1-9]\d* server.{maxconn,maxqueue}=\d+ server.weight=1?\d?\d|2[0-4]\d|25[0-6]
  server.{inter,fastinter,downinter}=TIME|[1-9]\d{2,} server.resolvers server.resolve-prefer=ipv[46]
  server.init-addr=(?:last,)?(?:libc|none|libc,none) server.verify=none`);

const twoWordKeyword = /^(?:option|timeout|http-(?:check|request|response|after-response)|tcp-\w+)$/;
const anyAddress = /^(?:(?:\*|0\.0\.0\.0|::|\[::\])?:\d+,?)+$/;
const hostAndPort = /^[\w.-]+:\d+$/;
const variable = /\$\{?[A-Za-z_]/;
/** The position of the address in each line that has options after it. */
const addressAt: ReadonlyMap<string, number> = new Map([
  ['bind', 1],
  ['server', 2],
  ['server-template', 3],
]);

function unknownOptions(kind: 'bind' | 'server', words: readonly string[]): string[] {
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    // Only the first one is named, because the words after it may be its values.
    if (!switches[kind].test(word) && !isListedOption(`${kind}.${word}`, words[++at])) return [`${kind} ${word}`];
  }
  return [];
}

function unknownInLine({ words: written }: Line): string[] {
  const words = written[0] === 'no' ? written.slice(1) : written;
  const [keyword = ''] = words;
  if (keyword !== 'stats' && words.some((word) => variable.test(word))) return [keyword];
  if (keyword === 'default-server') return unknownOptions('server', words.slice(1));

  const at = addressAt.get(keyword);
  if (at !== undefined) {
    const kind = keyword === 'bind' ? 'bind' : 'server';
    const isPlain = (kind === 'bind' ? anyAddress : hostAndPort).test(words[at] ?? '');
    return isPlain ? unknownOptions(kind, words.slice(at + 1)) : [keyword];
  }

  const name = words.slice(0, twoWordKeyword.test(keyword) ? 2 : 1);
  return isListed(name.join('.'), words.slice(name.length).join(' ')) ? [] : [name.join(' ')];
}

/** Returns the keywords of the unknown lines. The rules name their own unknown actions and samples as they run. */
export const unknownKeywords = (lines: readonly Line[]): string[] => lines.flatMap(unknownInLine);

const userList = /^http_auth(?:_group)?\((.+)\)$/;
/** The official image doesn't run as root, and can create files only here. */
const writablePlace = /^(?:\/tmp|\/var\/lib\/haproxy)\/[^/]+$|^[^/]*:\d+$/;

/** Returns the keywords that refer to something which may be missing. The real HAProxy wouldn't start then. */
export function startRisks(sections: readonly Section[], fs: Files): string[] {
  const has = (kind: string, name: string | undefined) =>
    name === undefined || sections.some((section) => section.kind === kind && section.name === name);
  const [base = '/'] = sections.flatMap((section) => keywordArguments(section, 'crt-base').flat());

  const isSound = ({ words }: Line, section: Section): boolean => {
    const [keyword, first = '', second = ''] = words;
    const file = keyword === 'ssl-dh-param-file' ? first : wordAfter(words, 'crt');
    if (file !== undefined) return fs.exists(normalizePath(file, base));
    if (keyword === 'bind') return !words.includes('ssl');
    if (keyword === 'pidfile') return writablePlace.test(first);
    if (keyword === 'stats') return first !== 'socket' || writablePlace.test(second);
    if (keyword === 'stick') return keywordArguments(section, 'stick-table').length > 0;
    if (keyword?.includes('server')) return has('resolvers', wordAfter(words, 'resolvers'));
    return (
      undefinedAcls(words, section).length === 0 &&
      testsOfCondition(words, section).every(([sample = '']) => has('userlist', userList.exec(sample)?.[1]))
    );
  };
  return sections.flatMap((section) =>
    section.lines.flatMap((line) => (isSound(line, section) ? [] : line.words.slice(0, 1))),
  );
}
