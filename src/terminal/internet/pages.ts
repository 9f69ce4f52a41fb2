import { assumedText } from '../../api';
import { programFolder } from '../host-process';

/** A page of the simulated internet. */
export interface Page {
  /** Without `http://`. */
  readonly url: string;
  readonly body: string;
  readonly type?: string;
}

const proxyCompose = `# Swarmscope's own file for the talk: one Consul, in which the proxy keeps its routes.
version: '2'
services:
  consul-server:
    image: consul:0.9.3
    container_name: consul
    network_mode: host
    command: agent -server -bootstrap -bind \${DOCKER_IP} -client \${DOCKER_IP}
`;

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
  return pages.find(({ url }) => url === asked);
}
