// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { english } from '../../formats/message';
import { readCluster } from '../../stack/checks/cluster/read-cluster';
import { loadStack } from '../../stack/compose/load';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { checkStacks } from './check';
import { problemsOf } from './testing/problems';

const one = (service: object, rest: object = {}) => ({ services: { a: { image: 'nginx', ...service } }, ...rest });
const placed = (constraint: string) => one({ deploy: { placement: { constraints: [constraint] } } });
const database = (volume: string, deploy: object = {}) => one({ image: 'postgres:17', volumes: [volume], deploy });
const socket = '/var/run/docker.sock';
const traefik = { image: 'traefik:v3.6', command: ['--providers.swarm'] };
const onManager = { placement: { constraints: ['node.role == manager'] } };

const cluster = { nodes: [{ name: 'm', role: 'manager' }, { name: 'w' }], networks: [], secrets: [] };

it.each<[code: string, stack: object, quoted: string]>([
  ['shared-data', database('/srv/${SITE}/rows:/var/lib/postgresql/data', { replicas: 2 }), '"/srv/${SITE}/rows"'],
  ['shared-data', database('$ROWS:/var/lib/postgresql/data', { replicas: 2 }), '"$ROWS"'],
  ['local-data', database('./${SITE}:/var/lib/postgresql/data'), '"./${SITE}"'],
  ['local-data', database('/srv/${SITE}/rows:/var/lib/postgresql/data'), '"/srv/${SITE}/rows"'],
  ['no-volume', database('${ROWS}:/backup'), '/var/lib/postgresql/data'],
  ['anonymous-volume', one({ volumes: ['/srv/${SITE}'] }), '"/srv/${SITE}"'],
  ['bad-constraint', placed('node.role = ${ROLE}'), '"node.role = ${ROLE}"'],
  ['impossible-constraint', placed('node.label.zone == ${ZONE}'), '"node.label.zone"'],
  ['bad-health-check', one({ healthcheck: { test: ['CMD', 'curl localhost:${PORT}'] } }), 'localhost:${PORT}'],
  ['bad-value', one({ command: 'echo "${TEXT}' }), 'closing quote'],
  ['bad-value', one({ volumes: ['${DATA}::/data'] }), '${DATA}::/data'],
  ['kept-quotes', one({ labels: ['${APP}.title="a"'] }), '"${APP}.title"'],
  ['ignored-key', one({ network_mode: 'service:${VPN}' }), '"${VPN}"'],
  ['refused-service', one({ volumes: ['${A}:/a'], deploy: { endpoint_mode: 'odd' } }), 'odd'],
])('check reports %s, to which the unknown part of %j doesn’t matter', (code, stack, quoted) => {
  expect(problemsOf(code, stack).map(({ message }) => message)).toEqual([expect.stringContaining(quoted)]);
});

it('no node suits a service whose known constraints exclude all nodes', () => {
  const stack = one({ deploy: { placement: { constraints: ['node.labels.a == ${A}', 'node.labels.b == 1'] } } });
  expect(problemsOf('no-suitable-node', stack, { cluster })).toHaveLength(1);
});

it('no fix writes an unknown part into the file', () => {
  expect(problemsOf('bad-constraint', placed('node.role = ${ROLE}'))).toMatchObject([{ fixed: undefined }]);
});

it('a message shows another tool’s placeholder as it is written', () => {
  const [problem] = problemsOf('anonymous-volume', one({ volumes: ['/srv/{{ site }}'] }));
  expect(problem?.message).toContain('"/srv/{{ site }}"');
});

it.each<object>([
  one({ image: 'registry:${PORT}/app@${DIGEST}' }),
  one({ image: 'bitnami/nginx:${TAG}' }),
  one({ image: '${IMAGE}', deploy: { replicas: 2 } }),
  one({ volumes: ['${MOUNT}', '${DATA}:/data', '${ROOT}/files:/files', '/${ROOT}/files:/more', '/srv/${NAME}:/last'] }),
  one({ networks: ['${NETWORK}'], secrets: ['${SECRET}'], environment: { A_FILE: '/run/secrets/a' } }),
  one({ networks: ['n'] }, { networks: { n: { external: true, name: '${NETWORK}' } } }),
  one({ secrets: ['s'] }, { secrets: { s: { external: true, name: '${SECRET}' } } }),
  one({ secrets: ['s'] }, { secrets: { s: { file: '${FILE}', name: `${'a'.repeat(60)}\${VERSION}` } } }),
  one({ user: '${USER}', secrets: [{ source: 's', mode: 0o400 }] }, { secrets: { s: { file: 's' } } }),
  one({ dns: ['${DNS}'], shm_size: '${SIZE}', isolation: '${ISOLATION}', 'x-swarmscope': { startTime: '${TIME}' } }),
  one({ deploy: { placement: { constraints: ['${RULE}'], preferences: [{ spread: '${LABEL}' }] } } }),
  placed('node.role == ${ROLE}'),
  placed('node.${KEY} == a'),
  database('${ROWS}:/var/lib/postgresql/data', { replicas: 2, placement: { max_replicas_per_node: 1 } }),
  one({ ...traefik, volumes: [`\${SOCKET}:${socket}`], deploy: onManager }),
  one({ ...traefik, volumes: [`${socket}:${socket}`], deploy: { placement: { constraints: ['${WHERE}'] } } }),
  one({ ...traefik, command: ['--${FLAG}', '--log.${SETTING}=a'] }),
  {
    services: {
      a: { image: 'nginx', environment: { URL: 'http://b:${PORT}', HOST: 'c:80' } },
      b: { image: 'nginx' },
      c: { image: 'nginx', networks: ['${NETWORK}'] },
    },
  },
])('check finds no problem that the variables of %j may put right', (stack) => {
  const files = [{ name: 'a.yml', text: stringify(stack) }];
  const loaded = loadStack({ files, folder: '/repo', env: {}, keepUnset: true });
  const found = checkStacks([{ stack: loaded, name: 'shop' }], { cluster: readCluster(JSON.stringify(cluster)) });

  const problems = found.filter(({ code }) => code !== 'unset-variable' && code !== 'ignored-key');
  expect(problems.map(({ message }) => english(message))).toEqual([]);
  expect(hasUnknownPart(found.map(({ message }) => message))).toBe(false);
});
