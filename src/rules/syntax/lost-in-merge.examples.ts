import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { table } from '../testing/table';
import { lostInMerge } from './lost-in-merge';
import { fileWith, inProject, web } from './testing/project';

export const examples: readonly Example[] = [
  {
    base: service('read_only: true'),
    bad: services('web: {read_only: false}'),
    marks: 'read_only',
    fine: services('web: {user: me}'),
  },
];

const merged = (first: object, second: object) => ({
  ...web({ image: 'nginx', ...first }),
  override: fileWith(second),
});
const second = (settings: object) => ({ override: fileWith(settings) });
const third = (settings: object) => ({ lastOverride: fileWith(settings) });
const back = (settings: object | null) => ({ networks: { back: settings } });
const keyAt = (target: string) => ({ source: 'key', target });
const ignored = 'ignores this value';

export const tables = [
  table(
    inProject(lostInMerge),
    [
      'a later file publishes the same number for UDP',
      merged({ ports: ['53:53'] }, { ports: ['53:53/udp'] }),
      /^harm at 53:53: .* 53\/tcp of "web" and keeps 53\/udp/,
    ],
    ['it publishes another number', second({ ports: ['54:53/udp'] })],
    ['one file has both ports', { ...web({ ports: ['53:53', '53:53/udp'] }), override: undefined }],
    ['the first of two files has both', { ...web({ ports: ['53:53/udp', '53:53'] }) }, /^harm at 53:53: /],
    ['neither port has a number', merged({ ports: ['80'] }, { ports: ['81'] }), /^warning .* 80\/tcp/],
    ['the first port names no protocol', web({ ports: [{ target: 53, published: 53 }] }), '53/tcp'],
  ),
  table(
    inProject(lostInMerge),
    [
      'a secret has two targets, and a later file has its service',
      merged({ secrets: [keyAt('a'), keyAt('b')] }, { secrets: ['other'] }),
      /^harm .* doesn’t get "a"/s,
    ],
    [
      'the later file has none, and Docker merges the list anyway',
      second({ secrets: undefined, user: 'me' }),
      'doesn’t get "a"',
    ],
    ['the later file lacks the service', { override: { services: undefined } }],
    ['the later file moves its only target', merged({ secrets: [keyAt('a')] }, { secrets: [keyAt('b')] })],
    ['another secret has the lost target', second({ secrets: [{ source: 'other', target: 'a' }] }), 'doesn’t get "a"'],
  ),
  table(
    inProject(lostInMerge),
    [
      'a later file gives a network other settings than the aliases',
      merged(back({ aliases: ['www'] }), back({ ipv4_address: '10.0.0.9' })),
      'warning at aliases',
    ],
    ['it names another network', second({ networks: { back: undefined, front: null } })],
    ['it has aliases of its own', second(back({ aliases: ['shop'] }))],
    [
      'the last file drops those too',
      { ...second(back({ aliases: ['shop'] })), ...third(back({ ipv4_address: '10.0.0.9' })) },
      'warning at aliases',
    ],
    ['the first file has no aliases', web(back({ aliases: undefined }))],
  ),
  table(
    inProject(lostInMerge),
    [
      'a later file turns a switch off',
      merged({ read_only: true }, { read_only: false }),
      /^warning at read_only: .* ignores this value/,
    ],
    ['it was never on', web({ read_only: undefined })],
    ['the later file turns it on', merged({ read_only: false }, { read_only: true })],
    ['the last file turns it on again', third({ read_only: true })],
    [
      'the later file empties a list',
      merged({ read_only: undefined, cap_add: ['NET_ADMIN'] }, { cap_add: [] }),
      ignored,
    ],
    [
      'the later file has a time of zero',
      merged({ deploy: { update_config: { delay: '5s' } } }, { deploy: { update_config: { delay: '0s' } } }),
      ['read_only', 'delay'],
    ],
    [
      'the later file names a network without settings',
      merged({ read_only: undefined, ...back({ aliases: ['www'] }) }, back(null)),
    ],
  ),
  table(
    inProject(lostInMerge),
    [
      'a later file empties a variable',
      merged({ environment: { MODE: 'a' } }, { environment: { MODE: '' } }),
      /^warning at MODE: /,
    ],
    ['it does so in a list', second({ environment: ['TZ=UTC', 'MODE='] }), 'warning at MODE=:'],
    ['it gives another value', second({ environment: { MODE: 'b' } })],
    ['the variable had no value', web({ environment: undefined })],
    ['the last file sets it again', third({ environment: { MODE: 'b' } })],
  ),
  table(
    inProject(lostInMerge),
    [
      'only a later file gives the log options',
      merged({ logging: { driver: 'local' } }, { logging: { options: { 'max-size': '2m' } } }),
      /^warning at options: .* Remove "logging"/,
    ],
    ['the first file has options too', web({ logging: { options: { 'max-size': '1m' } } })],
    ['the last file has another driver', third({ logging: { driver: 'syslog' } })],
  ),
  table(
    inProject(lostInMerge),
    [
      'two files have a health check',
      merged({ healthcheck: { test: 'a' } }, { healthcheck: { test: 'b' } }),
      /^warning at test: .* appends/,
    ],
    ['the later one changes only the interval', second({ healthcheck: { test: undefined, interval: '5s' } })],
    ['only the later one has it', web({ healthcheck: undefined })],
  ),
  table(
    inProject(lostInMerge),
    [
      'a later file declares a network again, without its settings',
      { ...web({ image: 'nginx' }, back({ attachable: true })), override: back({}) },
      /drops "attachable"\..*FIXES: Remove/s,
    ],
    ['it repeats the setting', { override: back({ attachable: true }) }],
    ['the last file repeats it', { lastOverride: back({ attachable: true }) }],
    ['it makes the network external', { override: back({ external: true }) }],
    ['it names the default driver', { override: back({ driver: 'overlay' }) }, /drops "attachable"\..*NO FIX/s],
    [
      'it changes the driver to the default',
      { stack: back({ driver: 'weave' }), override: back({ driver: 'overlay' }) },
    ],
    ['it names another driver', { override: back({ driver: 'weave' }) }],
    [
      'it repeats the driver',
      { stack: back({ driver: 'weave' }), override: back({ driver: 'weave' }) },
      'drops "attachable".',
    ],
    ['the driver is lost too', { stack: back({ driver: 'weave' }) }, 'drops "attachable", "driver".'],
    [
      'the other settings have no effect',
      { stack: back({ internal: false, driver: 'overlay', 'x-note': 'a' }) },
      'drops "attachable".',
    ],
  ),
];
