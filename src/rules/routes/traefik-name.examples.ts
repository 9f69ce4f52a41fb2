// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { routedWith, swarmProvider, withFlags, withLabels, withServices } from './testing/traefik';
import { unknownTraefikName } from './traefik-name';

const traefik = (tag: string, flags = '', more = '') =>
  `proxy: {image: "traefik:${tag}", command: [--entrypoints.web.address=:80, ${flags}], ${more}}`;

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

const acme = '--certificatesresolvers.le.acme.tlschallenge';

export const examples: readonly Example[] = [
  {
    bad: services(traefik('v3.6', acme), labelled('traefik.http.routers.web.tls.certresolver=notary')),
    marks: 'notary',
    fine: services(traefik('v3.6', acme), labelled('traefik.http.routers.web.tls.certresolver=le')),
  },
];

const uses = (option: string, value: string) => `traefik.http.routers.web.${option}=${value}`;
const compress = 'traefik.http.middlewares.compress.compress=true';
const fromFile = (name: string) => ({
  ...withServices({
    web: { deploy: { labels: [uses('middlewares', name)] } },
    proxy: { command: [swarmProvider, '--providers.file.filename=/rules.yml'], volumes: ['./rules.yml:/rules.yml'] },
  }),
  files: { 'rules.yml': 'http: {middlewares: {staff-only: {compress: {}}}}' },
});

export const tables = [
  table(
    inProject(unknownTraefikName),
    [
      'a router names a resolver that Traefik lacks',
      routedWith([uses('tls.certresolver', 'notary')], { command: [swarmProvider, acme] }),
      /^harm at notary: Traefik has no resolver.*certresolver=le\n/s,
    ],
    ['Traefik has it', withLabels(uses('tls.certresolver', 'le'))],
    ['a variable names Traefik’s resolver', withFlags('--certificatesresolvers.${RESOLVER}.acme.tlschallenge')],
    [
      'a variable names a second one',
      withServices({
        web: { deploy: { labels: [uses('tls.certresolver', 'notary')] } },
        proxy: {
          command: [
            '--certificatesresolvers.notari.acme.tlschallenge',
            '--certificatesresolvers.${RESOLVER}.acme.tlschallenge',
          ],
        },
      }),
    ],
    [
      'the router names the dashboard’s entry point',
      withLabels(uses('tls.certresolver', 'traefik')),
      'harm at traefik',
    ],
  ),
  table(
    inProject(unknownTraefikName),
    [
      'a middleware’s name is misspelt',
      routedWith([compress, uses('middlewares', 'compres')]),
      /^warning at compres: Traefik has no middleware.*middlewares=compress\n/s,
    ],
    ['it is spelt right', withLabels(compress, uses('middlewares', 'compress'))],
    ['no known name is similar', withLabels(compress, uses('middlewares', 'login'))],
    ['another provider may have it', withLabels(compress, uses('middlewares', 'compres@consul'))],
    [
      'a variable names another middleware',
      withLabels(compress, 'traefik.http.middlewares.${NAME}.compress=true', uses('middlewares', 'compres')),
      'warning at compres',
    ],
    [
      'the list has the right name too',
      withLabels(compress, uses('middlewares', 'compres,compress')),
      'middlewares=compress,compress',
    ],
    ['a file’s middleware is misspelt', fromFile('staff-onl@file'), 'Did you mean "staff-only"?'],
    ['an internal service is misspelt', withLabels(uses('service', 'dashbord@internal')), 'no service "dashbord"'],
    ['an internal middleware is no service', withLabels(uses('middlewares', 'dashbord@internal'))],
  ),
];
