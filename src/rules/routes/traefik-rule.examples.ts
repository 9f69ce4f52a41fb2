import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import {
  elsewhere,
  onlyEnabled,
  routedWith,
  unreadFile,
  withFlags,
  withLabels,
  withProxy,
  withServices,
} from './testing/traefik';
import { badTraefikRule } from './traefik-rule';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

const ruled = (tag: string, rule: string) => services(traefik(tag), labelled(`traefik.http.routers.web.rule=${rule}`));

export const examples: readonly Example[] = [
  { bad: ruled('v3.6', 'Host(`a`, `b`)'), marks: 'Host(`a`, `b`)', fine: ruled('v2.11', 'Host(`a`, `b`)') },
  { bad: ruled('v3.6', 'Path(`/{id}`)'), marks: '{id}', fine: ruled('v3.6', 'PathRegexp(`/a{2}`)') },
  {
    bad: ruled('v3.6', "Host('a.test') && PathPrefix(/x)"),
    marks: "'a.test'",
    fine: ruled('v3.6', 'Host(`a.test`) && PathPrefix(`/x`)'),
    repairs: true,
  },
];

const key = 'traefik.http.routers.a.rule';
const oldRule = `${key}=Host(\`a\`, \`b\`)`;
const saying = (text: string) => withLabels(`${key}=${text}`);
const version = (tag: string) => withProxy({ image: `traefik:${tag}` });
const ownSyntax = (syntax: string, proxy: object | undefined) =>
  withServices({ web: { deploy: { labels: [oldRule, `${key}syntax=${syntax}`] } }, proxy });

export const tables = [
  table(
    inProject(badTraefikRule),
    [
      'Traefik 3 gets a rule of version 2',
      routedWith([oldRule]),
      /^harm at Host.* syntax of version 2.*rule=Host\(`a`\) \|\| Host\(`b`\)/s,
    ],
    ['it is Traefik 2', version('v2.11')],
    ['its version is unknown', version('$TAG')],
    ['its version is newer than the table', version('v3.99'), 'warning at'],
    ['no Traefik is known', withProxy(undefined)],
    ['its default syntax is that of version 2', withFlags('--core.defaultRuleSyntax=v2')],
    ['an unread file may choose that syntax', withProxy(unreadFile), 'warning at'],
    ['Traefik is on another network', withProxy(elsewhere), 'warning at'],
    ['the router chooses the old syntax', ownSyntax('v2', {})],
    ['a variable chooses its syntax', ownSyntax('$SYNTAX', {})],
    ['it chooses the new one, and no Traefik is known', ownSyntax('v3', undefined), 'harm at'],
    ['it chooses the new one, whatever a file says', ownSyntax('v3', unreadFile), 'harm at'],
    [
      'the rule has a variable, which the fix keeps',
      saying('Host(`$A`, `b`)'),
      /^harm .*rule=Host\(`\$A`\) \|\| Host\(`b`\)/s,
    ],
    [
      'the labels are a mapping',
      withServices({ web: { deploy: { labels: { [key]: 'Query(`a=b`)  &&  Host(`a`, `b`)' } } } }),
      'rule: Query(`a`, `b`)',
    ],
    ['a variable has the whole rule', { ...saying('$RULE'), env: { RULE: 'Host(`a`, `b`)' } }, 'NO FIX'],
  ),
  table(
    inProject(badTraefikRule),
    ['a matcher is misspelt', routedWith([`${key}=Hosts(\`a\`)`]), /^harm at Hosts: .*rule=Host\(`a`\)/s],
    ['no Traefik is known, but no version has it', withProxy(undefined), 'harm at'],
    ['Traefik doesn’t read the service', withFlags(onlyEnabled), 'warning at'],
    ['the router is for TCP', withLabels('traefik.tcp.routers.a.rule=HostSNl(`a`)'), 'harm at HostSNl'],
    ['the router is for UDP, which has no rules', withLabels('traefik.udp.routers.a.rule=Hosts(`a`)')],
    ['the rule is empty, which leaves the default', saying('')],
    ['its value has a variable', saying('Hosts(`$A`)'), 'harm at Hosts'],
    ['a variable follows the fault', saying('Host(`a`) & Path(`/`) && $MORE'), 'harm at'],
    ['a variable completes the rule', saying('Host(`a`) && $MORE')],
    ['a template completes it', saying('Host(`a`) && {{ more }}')],
    ['a path starts with a template', saying('Path(`{{ way }}`)')],
    ['a path is a variable', saying('Path(`$WAY`)')],
    ['a value has no backticks', saying('Host(a.test)'), 'rule=Host(`a.test`)'],
    ['only another value has them', saying("Host(`a`) && Path('/b')"), 'rule=Host(`a`) && Path(`/b`)'],
    ['a bracket is missing', saying('Host(`a`'), 'NO FIX'],
  ),
  table(
    inProject(badTraefikRule),
    ['Traefik 3 gets a placeholder', routedWith([`${key}=Path(\`/{id}\`)`]), /^harm at \{id\}: .*PathRegexp/s],
    ['it is Traefik 2', version('v2.11')],
    ['an unread file may choose the old syntax', withProxy(unreadFile), 'warning at {id}'],
    ['the braces count repetitions', saying('PathRegexp(`/a{2}`)')],
    ['they hold an unset variable', saying('Path(`/{$NAME}`)')],
  ),
];
