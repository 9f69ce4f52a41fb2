import type { Case } from './case';
import { service, services } from './case';

const nodes = `nodes:
  - {name: m, role: manager, cpus: 2, memory: 4G}
  - {name: w, labels: {zone: a}, cpus: 2, memory: 4G}
`;

const probed = (image: string, test: string, more = '') =>
  services(`web: {image: "${image}", healthcheck: {test: ${test}}${more}}`);

const placed = (deploy: string, image = 'myagent:latest') => services(`a: {image: ${image}, deploy: {${deploy}}}`);
const runningOn = (node: string) =>
  `{ID: t${node}, NodeID: ${node}, CreatedAt: now, DesiredState: running, Status: {State: running, Timestamp: now}, Spec: {ContainerSpec: {Image: "loaded:latest"}}}`;

const behindProxy = (
  network: string,
) => `networks: {${network}: {external: true}, front: {external: true, name: edge-net}}
${services(
  'proxy: {image: "traefik:v3.6", networks: [front]}',
  `web: {image: nginx, networks: [${network}], deploy: {labels: [traefik.http.services.web.loadbalancer.server.port=80]}}`,
)}`;

export const fileCases = {
  'yaml-syntax': [
    { bad: 'services:\n  a:\n\timage: x\n', marks: '\t', fine: 'services:\n  a:\n    image: x\n' },
    { bad: 'services: {a: {image: x, image: y}}', marks: 'image', fine: 'services: {a: {image: x}}' },
  ],
  'bad-version': [
    { bad: `version: "2.1"\n${service('')}`, marks: '"2.1"', fine: `version: "3.1"\n${service('')}` },
    { bad: `version: "3.14"\n${service('')}`, marks: '"3.14"', fine: `version: "3"\n${service('')}` },
  ],
  'bad-description': [
    {
      bad: service('x-swarmscope: {startTime: soon}'),
      marks: 'x-swarmscope',
      fine: service('x-swarmscope: {startTime: 8s}'),
    },
  ],
  'misspelt-network': [{ bad: behindProxy('edge_net'), marks: 'edge_net', fine: behindProxy('edge-net') }],
  'refused-key': [
    { bad: service('mem_limit: 5m'), marks: 'mem_limit', fine: service('deploy: {resources: {limits: {memory: 5M}}}') },
  ],
  'compose-only-key': [
    { bad: `name: shop\n${service('')}`, marks: 'name', fine: `x-name: shop\n${service('')}` },
    { bad: service('pull_policy: always'), marks: 'pull_policy', fine: service('x-pull: always') },
  ],
  'newer-key': [
    {
      bad: `version: "3.3"\n${service('init: true')}`,
      marks: 'init',
      fine: `version: "3.7"\n${service('init: true')}`,
    },
  ],
  'unknown-key': [{ bad: service('enviroment: [A=1]'), marks: 'enviroment', fine: service('environment: [A=1]') }],
  'bad-value': [
    { bad: service('environment: {A: true}'), marks: 'true', fine: service('environment: {A: "true", B: yes, C: 1}') },
    {
      bad: service('deploy: {resources: {limits: {cpus: 0.5}}}'),
      marks: '0.5',
      fine: service('deploy: {resources: {limits: {cpus: "0.5"}}}'),
    },
    {
      bad: service('deploy: {resources: {limits: {memory: lots}}}'),
      marks: 'lots',
      fine: service('deploy: {resources: {limits: {memory: 1.5G}}}'),
    },
    {
      bad: service('ports: ["0:8080:80"]'),
      marks: '"0:8080:80"',
      fine: service('ports: ["$NOBODY:$UNKNOWN:80"]'),
    },
  ],
  'bad-name': [
    { bad: services('my.web: {image: nginx}'), marks: 'my.web', fine: services('my-web: {image: nginx}') },
    { bad: services(`${'a'.repeat(62)}: {image: nginx}`), marks: 'a'.repeat(62), fine: services('a: {image: nginx}') },
  ],
  'bad-variable': [
    { bad: service('command: "echo $(date)"'), marks: '"echo $(date)"', fine: service('command: "echo $$(date)"') },
  ],
  'unset-variable': [
    { bad: service('user: "$NOBODY"'), marks: '"$NOBODY"', fine: service(`user: "\${NOBODY:-0}$SET"`) },
  ],
  'unreadable-env': [
    {
      dotEnv: 'A=1\nB="2',
      bad: service('user: "$NOBODY"'),
      marks: '"$NOBODY"',
      fine: service('user: "$SET"'),
    },
  ],
  'swallowed-text': [
    {
      bad: services('web: {image: "nginx:$SET-alpine"}'),
      marks: '$SET-alpine',
      fine: services(`web: {image: "nginx:\${SET}-alpine"}`),
    },
  ],
  'ignored-key': [
    { bad: service('privileged: true'), marks: 'privileged', fine: service('cap_add: [NET_ADMIN]') },
    {
      bad: services('web:', '  image: nginx', '  tmpfs:', '    - /run', '    - /tmp:size=64m', '  tty: true'),
      marks: 'tmpfs',
      fine: service('volumes: [{type: tmpfs, target: /run}]'),
    },
    {
      bad: services('web:', '  image: nginx', '  tmpfs: [/run, /tmp]', '  volumes:', '    - /a:/b'),
      marks: 'tmpfs',
      fine: service('volumes: [{type: tmpfs, target: /run}]'),
    },
    { bad: service('restart: always'), marks: 'restart', fine: service('deploy: {restart_policy: {condition: any}}') },
    // `on-failure` has an effect, although the docker command says that it ignores `restart` (API-104, recorded).
    { bad: service('restart: "no"'), marks: 'restart', fine: service('restart: on-failure:3') },
  ],
  'ignored-address': [
    { bad: service('ports: ["127.0.0.1:80:80"]'), marks: '127.0.0.1', fine: service('ports: ["0.0.0.0:80:80"]') },
    {
      bad: `${service('networks: {n: {ipv4_address: 10.5.0.5}}')}networks: {n: {}}`,
      marks: 'ipv4_address',
      fine: `${service('networks: {n: {aliases: [x]}}')}networks: {n: {}}`,
    },
  ],
  'old-form': [
    {
      bad: `${service('networks: [n]')}networks: {n: {external: {name: x}}}`,
      marks: 'external',
      fine: `${service('networks: [n]')}networks: {n: {external: true, name: x}}`,
    },
    {
      bad: `${service('networks: [n]')}networks:\n  n:\n    external:\n      name: x\n`,
      marks: 'external',
      fine: `version: "3.4"\n${service('networks: [n]')}networks:\n  n:\n    external:\n      name: x\n`,
    },
  ],
  undeclared: [
    { bad: service('networks: [front]'), marks: 'front', fine: `${service('networks: [front]')}networks: {front: {}}` },
    {
      bad: service('networks: {front: {aliases: [web]}}'),
      marks: 'front',
      fine: `${service('networks: {front: {aliases: [web]}}')}networks: {front: {}}`,
    },
    { bad: service('volumes: ["data:/d"]'), marks: 'data', fine: service('volumes: ["./data:/d", "/data:/e"]') },
    {
      bad: service('secrets: [key]'),
      marks: 'key',
      fine: `${service('secrets: [key]')}secrets: {key: {external: true}}`,
    },
  ],
  'no-image': [{ bad: services('web: {build: .}'), marks: 'web', fine: services('web: {build: ., image: x}') }],
  'bad-image': [
    { bad: services('web: {image: Nginx}'), marks: 'Nginx', fine: services('web: {image: "Reg.io/x:V1"}') },
  ],
  'gone-image': [
    {
      bad: services('web: {image: "bitnami/redis:7.4"}'),
      marks: 'bitnami/redis:7.4',
      fine: services('web: {image: "bitnami/redis:latest"}', 'old: {image: "bitnamilegacy/redis:7.4"}'),
    },
  ],
  'refused-service': [
    {
      bad: service('deploy: {update_config: {failure_action: restart}}'),
      marks: 'restart',
      fine: service('deploy: {update_config: {failure_action: rollback}}'),
    },
    {
      bad: `${service('secrets: [a, {source: b, target: a}]')}secrets: {a: {external: true}, b: {external: true}}`,
      marks: 'a',
      fine: `${service('secrets: [a, b]')}secrets: {a: {external: true}, b: {external: true}}`,
    },
    {
      bad: service('deploy: {mode: global, replicas: 2}'),
      marks: 'global',
      fine: service('deploy: {mode: replicated, replicas: 2}'),
    },
    {
      bad: service('environment: {WHAT: invalid memory value}, deploy: {resources: {limits: {memory: 1M}}}'),
      marks: '1M',
      fine: service('deploy: {resources: {limits: {memory: 4M}}}'),
    },
  ],
  'dnsrr-ingress-port': [
    {
      bad: service('ports: ["80:80"], deploy: {endpoint_mode: dnsrr}'),
      marks: 'dnsrr',
      fine: service('ports: [{target: 80, published: 80, mode: host}], deploy: {endpoint_mode: dnsrr}'),
    },
  ],
  'port-conflict': [
    {
      bad: services('a: {image: x, ports: ["80:80"]}', 'b: {image: x, ports: ["80:8080"]}'),
      marks: '"80:8080"',
      fine: services('a: {image: x, ports: ["53:53/udp"]}', 'b: {image: x, ports: ["53:53/tcp", "80"]}'),
    },
    {
      bad: services('a: {image: x, ports: ["8000-8005:80"]}', 'b: {image: x, ports: ["8003:80"]}'),
      marks: '"8003:80"',
      fine: services(
        'a: {image: x, ports: [{target: 80, published: 80, mode: host}]}',
        'b: {image: x, ports: [{target: 81, published: 80, mode: host}]}',
      ),
    },
    {
      bad: service('ports: ["80:80"]'),
      marks: '"80:80"',
      fine: service('ports: ["81:80"]'),
      cluster: 'services: [{name: edge, ports: ["80:80"]}]',
    },
  ],
  'bad-constraint': [
    {
      bad: service('deploy: {placement: {constraints: [node.role=manager]}}'),
      marks: 'node.role=manager',
      fine: service('deploy: {placement: {constraints: [node.role==manager]}}'),
    },
    {
      bad: service('deploy: {placement: {constraints: [$SET]}}'),
      marks: '$SET',
      fine: service('deploy: {placement: {constraints: [$NOBODY]}}'),
    },
  ],
  'impossible-constraint': [
    {
      bad: service('deploy: {placement: {constraints: [node.role == master]}}'),
      marks: 'node.role == master',
      fine: service('deploy: {placement: {constraints: [node.role == Manager]}}'),
    },
    {
      bad: service('deploy: {placement: {constraints: [node.hostname == a, node.hostname == b]}}'),
      marks: 'node.hostname == b',
      fine: service('deploy: {placement: {constraints: [node.hostname != a, node.hostname != b]}}'),
    },
    {
      bad: service('deploy: {placement: {constraints: [label.zone == a]}}'),
      marks: 'label.zone == a',
      fine: service('deploy: {placement: {constraints: [node.labels.zone == a, engine.labels.zone == a]}}'),
    },
    {
      bad: service('deploy: {placement: {constraints: [node.platform.arch == amd64]}}'),
      marks: 'node.platform.arch == amd64',
      fine: service('deploy: {placement: {constraints: [node.platform.arch == x86_64]}}'),
    },
  ],
  'ignored-preference': [
    {
      bad: service('deploy: {placement: {preferences: [{spread: zone}]}}'),
      marks: 'zone',
      fine: service('deploy: {placement: {preferences: [{spread: node.labels.zone}]}}'),
    },
  ],
  'no-suitable-node': [
    {
      bad: service('deploy: {placement: {constraints: [node.labels.zone == b]}}'),
      marks: 'constraints',
      fine: service('deploy: {placement: {constraints: [node.labels.zone == a]}}'),
      cluster: nodes,
    },
    {
      bad: service('deploy: {resources: {reservations: {memory: 5G}}}'),
      marks: 'reservations',
      fine: service('deploy: {resources: {reservations: {memory: 4G}}}'),
      cluster: nodes,
    },
    {
      bad: service('deploy: {resources: {reservations: {memory: 5G}}}'),
      marks: 'reservations',
      // The node's CPU count is unknown, so any reservation fits.
      fine: service('deploy: {resources: {reservations: {cpus: "9"}}}'),
      cluster: 'nodes: [{name: a, memory: 4G}]',
    },
  ],
  'too-many-replicas': [
    {
      bad: service(
        'ports: [{target: 80, published: 80, mode: host}], deploy: {replicas: 2, placement: {constraints: [node.hostname == a]}}',
      ),
      marks: '2',
      fine: service('ports: ["80:80"], deploy: {replicas: 2, placement: {constraints: [node.hostname == a]}}'),
    },
    {
      bad: service('deploy: {replicas: 3, placement: {max_replicas_per_node: 1}}'),
      marks: '3',
      fine: service('deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}'),
      cluster: nodes,
    },
    {
      bad: service('deploy: {replicas: 5, resources: {reservations: {cpus: "1"}}}'),
      marks: '5',
      fine: service('deploy: {replicas: 4, resources: {reservations: {cpus: "1"}}}'),
      cluster: nodes,
    },
  ],
  'reservation-above-limit': [
    {
      bad: service('deploy: {resources: {limits: {cpus: "0.5"}, reservations: {cpus: "1"}}}'),
      marks: '"1"',
      fine: service('deploy: {resources: {limits: {cpus: "1.5"}, reservations: {cpus: "1"}}}'),
    },
    {
      bad: service('deploy: {resources: {limits: {memory: 1G}, reservations: {memory: 2G}}}'),
      marks: '2G',
      fine: service('deploy: {resources: {limits: {memory: 1G}, reservations: {memory: 1024M}}}'),
    },
  ],
  'update-deadlock': [
    {
      bad: service(
        'ports: [{target: 80, published: 80, mode: host}], deploy: {mode: global, update_config: {order: start-first}}',
      ),
      marks: 'start-first',
      fine: service('ports: ["80:80"], deploy: {mode: global, update_config: {order: start-first}}'),
    },
    {
      bad: service('deploy: {replicas: 2, placement: {max_replicas_per_node: 1}, update_config: {order: start-first}}'),
      marks: 'start-first',
      fine: service(
        'deploy: {replicas: 1, placement: {max_replicas_per_node: 1}, update_config: {order: start-first}}',
      ),
      cluster: nodes,
    },
  ],
  'update-stops-all': [
    {
      bad: service('deploy: {replicas: 2, update_config: {parallelism: 2}}'),
      marks: '2',
      fine: service('deploy: {replicas: 3, update_config: {parallelism: 2}}'),
    },
    {
      bad: service('deploy: {replicas: 4, update_config: {parallelism: 0}}'),
      marks: '0',
      fine: service('deploy: {replicas: 4, update_config: {parallelism: 0, order: start-first}}'),
    },
  ],
  'local-network': [
    {
      bad: `${service('networks: [a]')}networks: {a: {driver: bridge}}`,
      marks: 'bridge',
      fine: `${service('networks: [a]')}networks: {a: {driver: overlay}}`,
    },
    {
      bad: `${service('')}networks: {default: {driver: macvlan}}`,
      marks: 'macvlan',
      // No service joins the network, so it is never created.
      fine: `${service('')}networks: {a: {driver: bridge}}`,
    },
  ],
  'subnet-overlap': [
    {
      bad: `${service('networks: [a, b]')}networks:
  a: {ipam: {config: [{subnet: 10.9.0.0/16}]}}
  b: {ipam: {config: [{subnet: 10.9.8.0/24}]}}`,
      marks: '10.9.8.0/24',
      fine: `${service('networks: [a, b]')}networks:
  a: {ipam: {config: [{subnet: 10.9.0.0/24}]}}
  b: {ipam: {config: [{subnet: 10.9.1.0/24}]}}`,
    },
    {
      bad: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.0.3.0/24}]}}}`,
      marks: '10.0.3.0/24',
      fine: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.0.4.0/24}]}}}`,
      cluster: 'networks: [{name: other, subnet: 10.0.3.0/24}]',
    },
  ],
  'subnet-too-small': [
    {
      // The subnet has five addresses besides the gateway: one for the service, one for the node, three for tasks.
      bad: `${service('networks: [a], deploy: {replicas: 4}')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/29}]}}}`,
      marks: '10.9.0.0/29',
      fine: `${service('networks: [a], deploy: {replicas: 3}')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/29}]}}}`,
    },
    { bad: service('deploy: {replicas: 252}'), marks: 'services', fine: service('deploy: {replicas: 251}') },
  ],
  'bad-subnet': [
    {
      bad: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0}]}}}`,
      marks: '10.9.0.0',
      fine: `${service('networks: [a]')}networks: {a: {ipam: {config: [{subnet: 10.9.0.0/24}]}}}`,
    },
  ],
  'local-image': [
    ...['nginx', 'acme/agent', 'localhost:5000/agent', '$IMAGE'].map((image) => ({
      bad: placed('mode: global'),
      marks: 'myagent:latest',
      fine: placed('mode: global', image),
    })),
    { bad: placed('replicas: 3'), marks: 'myagent:latest', fine: placed('replicas: 1') },
    ...['node.role == manager', 'node.hostname == a', 'node.labels.built == here'].map((constraint) => ({
      bad: placed('placement: {constraints: [node.role == worker]}'),
      marks: 'myagent:latest',
      fine: placed(`replicas: 2, placement: {constraints: [${constraint}]}`),
    })),
    {
      cluster: 'nodes: [{name: a, role: manager, labels: {x: y}}, {name: b, role: manager}]',
      bad: placed('mode: global, placement: {constraints: [node.role == manager]}'),
      marks: 'myagent:latest',
      fine: placed('mode: global, placement: {constraints: [node.labels.x == y]}'),
    },
    {
      cluster: `{snapshot: 1, nodes: [a, b], tasks: [${['a', 'b'].map(runningOn)}]}`,
      bad: placed('mode: global'),
      marks: 'myagent:latest',
      fine: placed('mode: global', 'loaded'),
    },
  ],
  'localhost-ipv6': [
    {
      bad: probed('node:22-alpine', '"wget -qO- http://localhost:3000/ || exit 1"'),
      marks: 'localhost',
      fine: probed('node:22-alpine', '"wget -qO- http://127.0.0.1:3000/ || exit 1"'),
    },
    {
      bad: probed('acme/app:1-alpine3.21', '[CMD, wget, --spider, "localhost:80"]'),
      marks: 'localhost',
      fine: probed('node:22', '[CMD, wget, --spider, "localhost:80"]'),
    },
    { bad: probed('caddy', 'wget localhost:2019'), marks: 'localhost', fine: probed('caddy', 'wget localhost') },
    { bad: probed('caddy', 'wget localhost:2019'), marks: 'localhost', fine: probed('caddy', 'curl localhost:2019') },
    ...['acme/nginx:1-alpine', 'nginx:1.16-alpine'].map((image) => ({
      bad: probed(image, 'wget localhost'),
      marks: 'localhost',
      fine: probed('nginx:1.27-alpine', 'wget localhost'),
    })),
    {
      bad: probed('alpine', 'wget localhost', ', environment: {HOST: 0.0.0.0}'),
      marks: 'localhost',
      fine: probed('alpine', 'wget localhost', ', environment: {HOST: "::"}'),
    },
    {
      bad: probed('alpine', 'wget localhost'),
      marks: 'localhost',
      fine: probed('alpine', 'wget localhost', ', sysctls: [net.ipv6.conf.all.disable_ipv6=1]'),
    },
  ],
  'bad-health-check': [
    {
      bad: service('healthcheck: {test: [curl, -f, "http://localhost/"]}'),
      marks: 'curl',
      fine: service('healthcheck: {test: [CMD, curl, -f, "http://localhost/"]}'),
    },
    {
      bad: 'services:\n  web:\n    image: nginx\n    healthcheck:\n      test:\n        - curl -f localhost\n',
      marks: 'curl -f localhost',
      fine: service('healthcheck: {test: curl -f localhost}'),
    },
    {
      bad: service('healthcheck: {test: [CMD, "curl -f localhost"]}'),
      marks: '"curl -f localhost"',
      fine: service('healthcheck: {test: [CMD-SHELL, "curl -f localhost"]}'),
    },
    {
      bad: service('healthcheck: {test: [CMD, curl, localhost, "||", exit, "1"]}'),
      marks: '"||"',
      fine: service('healthcheck: {test: [CMD, sh, -c, "curl localhost || exit 1"]}'),
    },
    {
      bad: service('healthcheck: {test: [CMD-SHELL, pg_isready, -U, me]}'),
      marks: '-U',
      fine: service('healthcheck: {test: [NONE]}'),
    },
  ],
  'health-check-cycle': [
    {
      bad: services(
        'a: {image: x, command: ["./wait-for-it.sh", "b:80", "--", "serve"]}',
        'b: {image: x, command: sh -c "until nc -z a 80; do sleep 1; done; serve"}',
      ),
      marks: 'b',
      fine: services(
        'a: {image: x, command: ["./wait-for-it.sh", "b:80", "--", "serve"]}',
        'b: {image: x, command: serve a:80}',
      ),
    },
    {
      bad: services(
        'a: {image: x, healthcheck: {test: curl -f http://b/}}',
        'b: {image: x, healthcheck: {test: curl -f http://a/}}',
      ),
      marks: 'b',
      fine: services(
        'a: {image: x, healthcheck: {test: curl -f http://b/}}',
        'b: {image: x, healthcheck: {test: curl -f http://localhost/}}',
      ),
    },
    {
      bad: services('postgres: {image: x, healthcheck: {test: pg_isready -h postgres -U postgres}}'),
      marks: 'postgres',
      fine: services('postgres: {image: x, healthcheck: {test: pg_isready -U postgres -d postgres}}'),
    },
    {
      bad: service('healthcheck: {test: [CMD, curl, "http://web:80/"]}'),
      marks: 'web',
      fine: service('hostname: web, healthcheck: {test: [CMD, curl, "http://web:80/"]}'),
    },
  ],
  'anonymous-volume': [
    {
      bad: service('volumes: [/var/lib/data]'),
      marks: '/var/lib/data',
      fine: `${service('volumes: ["data:/var/lib/data", "/a:/b"], tmpfs: /run')}volumes: {data: {}}`,
    },
    {
      bad: `${service('volumes: ["d:/data"]')}volumes: {d: {}}`,
      marks: '"d:/data"',
      fine: `${service('volumes: ["dd:/data"]')}volumes: {dd: {}}`,
    },
  ],
  'missing-object': [
    {
      bad: `${service('networks: [proxy]')}networks: {proxy: {external: true}}`,
      marks: 'proxy',
      fine: `${service('networks: [edge]')}networks: {edge: {external: true}}`,
      cluster: 'networks: [edge]',
    },
    {
      bad: `${service('secrets: [key]')}secrets: {key: {external: true}}`,
      marks: 'key',
      fine: `${service('secrets: [key]')}secrets: {key: {external: true, name: key-2}}`,
      cluster: 'secrets: [key-2]',
    },
  ],
  'fixed-contents': [
    {
      bad: `${service('configs: [c]')}configs: {c: {file: ./c, name: c1}}`,
      marks: 'c',
      fine: `${service('configs: [c]')}configs: {c: {file: ./c, name: c2}}`,
      cluster: 'configs: [c1]',
    },
    {
      // The config contains "x", and the snapshot has only its fingerprint.
      files: { '/stack/x': 'eA==', '/stack/y': 'eQ==' },
      bad: `${service('configs: [c]')}configs: {c: {file: ./y, name: c1}}`,
      marks: 'c',
      fine: `${service('configs: [c]')}configs: {c: {file: ./x, name: c1}}`,
      cluster: JSON.stringify({
        snapshot: 1,
        configs: [{ ID: 'c', Version: { Index: 1 }, Spec: { Name: 'c1' } }],
        fingerprints: { c1: 'sha256:2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881' },
      }),
    },
  ],
  'restart-gives-up': [
    {
      bad: service('deploy: {restart_policy: {condition: on-failure}}'),
      marks: 'on-failure',
      fine: service('deploy: {restart_policy: {condition: any}}'),
    },
    {
      bad: service('deploy: {restart_policy: {max_attempts: 3}}'),
      marks: '3',
      fine: service('deploy: {mode: replicated-job, restart_policy: {max_attempts: 3}}'),
    },
    {
      bad: service('command: run, ports: [80], deploy: {restart_policy: {condition: none}}'),
      marks: 'none',
      fine: service('command: run, deploy: {restart_policy: {condition: none}}'),
    },
  ],
  'secret-as-password': [
    {
      bad: `${service('secrets: [key], environment: {PASSWORD: /run/secrets/key}')}secrets: {key: {external: true}}`,
      marks: '/run/secrets/key',
      fine: `${service('secrets: [key], environment: {PASSWORD_FILE: /run/secrets/key}')}secrets: {key: {external: true}}`,
    },
  ],
} satisfies Readonly<Record<string, readonly Case[]>>;
