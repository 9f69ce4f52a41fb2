import { assumedText } from '../../api';
import { programFolder } from '../host-process';

/** A page of the simulated internet. */
export interface Page {
  /** Without `http://`. */
  readonly url: string;
  readonly body: string;
  readonly type?: string;
}

const proxyCompose = `# Consul, in which docker-flow-proxy keeps its routes, and the proxy itself for a single machine.
# (This file is of the simulated internet of Swarmscope: made for the talk, and not the project's own.)
version: '2'

services:
  consul-server:
    container_name: consul
    image: consul:0.9.3
    network_mode: host
    environment:
      CONSUL_LOCAL_CONFIG: '{"skip_leave_on_interrupt": true}'
    command: agent -server -bind=\${DOCKER_IP} -client=\${DOCKER_IP} -bootstrap-expect=1

  consul-agent:
    container_name: consul
    image: consul:0.9.3
    network_mode: host
    environment:
      CONSUL_LOCAL_CONFIG: '{"leave_on_terminate": true}'
    command: agent -bind=\${DOCKER_IP} -client=\${DOCKER_IP} -retry-join=\${CONSUL_SERVER_IP}

  proxy:
    container_name: docker-flow-proxy
    image: vfarcic/docker-flow-proxy
    environment:
      CONSUL_ADDRESS: \${DOCKER_IP}:8500
    ports:
      - 80:80
      - 443:443
      - 8080:8080
`;

const portainerStack = `# Portainer, with an agent on each node.
# (This file is of the simulated internet of Swarmscope, and not the project's own.)
version: '3.2'

services:
  agent:
    image: portainer/agent:lts
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - /var/lib/docker/volumes:/var/lib/docker/volumes
    networks: [agent_network]
    deploy:
      mode: global
      placement:
        constraints: [node.platform.os == linux]

  portainer:
    image: portainer/portainer-ce:lts
    command: -H tcp://tasks.agent:9001 --tlsskipverify
    ports: ['9443:9443', '9000:9000', '8000:8000']
    volumes: ['portainer_data:/data']
    networks: [agent_network]
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints: [node.role == manager]

networks:
  agent_network:
    driver: overlay
    attachable: true

volumes:
  portainer_data:
`;

const agentStack = `# Portainer's agent on each node, for a Portainer that runs elsewhere.
# (This file is of the simulated internet of Swarmscope, and not the project's own.)
version: '3.2'

services:
  agent:
    image: portainer/agent:lts
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - /var/lib/docker/volumes:/var/lib/docker/volumes
    ports: [{ target: 9001, published: 9001, protocol: tcp, mode: host }]
    networks: [portainer_agent]
    deploy:
      mode: global
      placement:
        constraints: [node.platform.os == linux]

networks:
  portainer_agent:
    driver: overlay
    attachable: true
`;

/** The last release of each line that has a folder of its own. */
const portainerReleases = ['2.14.2', '2.15.1', '2.16.2', '2.17.1', '2.18.4', '2.19.5', '2.20.3', '2.21.5'];

/** Portainer's stack files, whose addresses name an edition and a release: `ee2-19/`, `ce-lts/`, `agent-stack-ce29.yml`. */
function portainerFile(url: string): string | undefined {
  const found =
    /^(?:downloads\.portainer\.io|portainer\.io\/download)\/(?:[ce]e[\w-]+\/)?(portainer-(?:ee\d*-)?)?agent-stack(?:-[ce]e\d*)?\.yml$/.exec(
      url,
    );
  if (!found) return undefined;
  const minor = /\/[ce]e2-(\d+)\//.exec(url)?.[1];
  const tag = portainerReleases.find((one) => one.startsWith(`2.${minor}.`)) ?? 'lts';
  const text = (found[1] ? portainerStack : agentStack).replaceAll(':lts', `:${tag}`);
  return /[/-]ee/.test(url) ? text.replace('portainer-ce', 'portainer-ee') : text;
}

/** Where a package manager expects a key; nothing is signed here. */
const key = `-----BEGIN PGP PUBLIC KEY BLOCK-----
Comment: This file is of the simulated internet of Swarmscope.

U3dhcm1zY29wZQ==
-----END PGP PUBLIC KEY BLOCK-----
`;

/** Other addresses of scripts that install Docker. */
const installer =
  /^(?:test\.docker\.com\/|get\.daocloud\.io\/docker\/?|releases\.rancher\.com\/install-docker\/[\d.]+sh)$/;
const installerHosts = ['test.docker.com', 'get.daocloud.io', 'releases.rancher.com'];

/** Programs that scripts download, though the machine has them. */
const release = /^github\.com\/docker\/(compose|machine)\/releases\/(?:latest\/)?download\/.*docker-\1-[^/]*$/i;

/** A script that stands for such a program. Compose tells the version of its address, and from 2 on it is the plugin. */
function downloaded(program: string, url: string): string {
  const version = /\/download\/(v?\d[\w.-]*)\//.exec(url)?.[1];
  const isPlugin = program === 'compose' && !version?.startsWith('1.');
  const text = isPlugin ? `Docker Compose version ${version}` : `docker-compose version ${version}, build unknown`;
  const tells =
    program === 'compose' && version ? `case "$*" in -v|--version|version) exec echo '${text}';; esac\n` : '';
  return `#!/bin/sh\n${tells}exec ${programFolder}/docker${isPlugin ? ' ' : '-'}${program} "$@"\n`;
}

/**
 * All that there is of an internet in a simulation: what the talk fetches (TALK-17), and a page to try things with. Nothing
 * is ever asked of the real one.
 */
const pages: readonly Page[] = [
  {
    url: 'raw.githubusercontent.com/vfarcic/docker-flow-proxy/master/docker-compose.yml',
    body: proxyCompose,
  },
  { url: 'downloads.portainer.io/portainer-agent-stack.yml', body: portainerStack },
  {
    url: 'get.docker.com/',
    body:
      '#!/bin/sh\n# (This file is of the simulated internet of Swarmscope.)\necho "# Docker is installed already: $(docker --version)"\n' +
      'if [ -d /run/systemd/system ]; then systemctl -q enable docker docker.socket; fi\n',
  },
  ...['debian', 'ubuntu', 'raspbian', 'centos', 'fedora', 'rhel'].flatMap((system) => [
    { url: `download.docker.com/linux/${system}/gpg`, body: key },
    {
      url: `download.docker.com/linux/${system}/docker-ce.repo`,
      body: `[docker-ce-stable]\nname=Docker CE Stable\nbaseurl=https://download.docker.com/linux/${system}/$releasever/$basearch/stable\nenabled=1\ngpgcheck=1\n`,
    },
  ]),
  {
    url: 'example.com/',
    type: 'text/html; charset=utf-8',
    body: '<!doctype html>\n<title>Example</title>\n<p>This page is of the simulated internet of Swarmscope.</p>\n',
  },
];

/** Sites that tell who asks their own address, and whether a line end follows it. */
const tellers: Readonly<Record<string, string>> = {
  'api.ipify.org/': '',
  'checkip.amazonaws.com/': '\n',
  'icanhazip.com/': '\n',
  'ident.me/': '',
  'ifconfig.co/': '\n',
  'ifconfig.io/': '\n',
  'ifconfig.me/': '',
  'ifconfig.me/ip': '',
  'ipecho.net/plain': '',
  'ipinfo.io/ip': '',
};

/** Addresses are of the block for documentation (RFC 5737). */
export function addressOf(host: string): string | undefined {
  const hostOf = (url: string) => url.slice(0, url.indexOf('/'));
  const hosts = [
    ...new Set([
      ...pages.map(({ url }) => hostOf(url)),
      'github.com',
      ...Object.keys(tellers).map(hostOf),
      ...installerHosts,
      'portainer.io',
      'dl.min.io',
      'dl.minio.io',
    ]),
  ];
  const index = hosts.indexOf(host.toLowerCase().replace(/\.$/, ''));
  return index < 0 ? undefined : `203.0.113.${80 + index}`;
}

/** The page at a host and path, for a client at an address. */
export function pageAt(host: string, path: string, client: string): Page | undefined {
  const asked = `${host.replace(/:\d+$/, '').toLowerCase()}${path.replace(/[?#].*$/, '')}`;
  if (Object.hasOwn(tellers, asked)) return { url: asked, body: `${client}${tellers[asked]}` };
  if (installer.test(asked)) return pageAt('get.docker.com', '/', client);
  // The shell knows a downloaded program by its name.
  if (/^dl\.min(?:io)?\.io\/client\/mc\/release\/linux-\w+\/mc$/.test(asked)) return { url: asked, body: assumedText };
  const program = release.exec(asked)?.[1];
  if (program !== undefined) return { url: asked, body: downloaded(program.toLowerCase(), asked) };
  const body = portainerFile(asked);
  return body === undefined ? pages.find(({ url }) => url === asked) : { url: asked, body };
}
