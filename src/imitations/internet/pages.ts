import { assumedText } from '../../api';
import { programFolder } from '../../terminal/host-process';

/** A page of the simulated internet. */
export interface Page {
  /** The page's URL, without `http://`. */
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

/** A dummy PGP key for package managers that download one. Nothing in the simulation is signed. */
const key = `-----BEGIN PGP PUBLIC KEY BLOCK-----
Comment: This file is of the simulated internet of Swarmscope.

U3dhcm1zY29wZQ==
-----END PGP PUBLIC KEY BLOCK-----
`;

/** Matches the other URLs of Docker's install script, besides get.docker.com. */
const installer =
  /^(?:test\.docker\.com\/|get\.daocloud\.io\/docker\/?|releases\.rancher\.com\/install-docker\/[\d.]+sh)$/;
const installerHosts = ['test.docker.com', 'get.daocloud.io', 'releases.rancher.com'];

/** Matches the download URLs of Compose and Docker Machine, which scripts fetch although the machine has both. */
const release = /^github\.com\/docker\/(compose|machine)\/releases\/(?:latest\/)?download\/.*docker-\1-[^/]*$/i;

/**
 * Returns a wrapper script that stands in for a downloaded binary. For Compose, the script reports the version in the
 * URL, and runs `docker compose` unless that version is 1.
 */
function downloaded(program: string, url: string): string {
  const version = /\/download\/(v?\d[\w.-]*)\//.exec(url)?.[1];
  const isPlugin = program === 'compose' && !version?.startsWith('1.');
  const text = isPlugin ? `Docker Compose version ${version}` : `docker-compose version ${version}, build unknown`;
  const tells =
    program === 'compose' && version ? `case "$*" in -v|--version|version) exec echo '${text}';; esac\n` : '';
  return `#!/bin/sh\n${tells}exec ${programFolder}/docker${isPlugin ? ' ' : '-'}${program} "$@"\n`;
}

/**
 * The pages of the simulated internet: those that the talk fetches (TALK-17), and a test page. The real internet is
 * never contacted.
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

/** The sites that return the client's IP address, each with the line ending that it appends. */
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

/**
 * Returns a simulated site's address, from the range reserved for documentation (RFC 5737), or undefined for an unknown
 * host.
 */
export function simulatedSiteAddress(host: string): string | undefined {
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

/** Returns the simulated page at a host and path. `client` is the requester's address, which some pages print. */
export function pageAt(host: string, path: string, client: string): Page | undefined {
  const asked = `${host.replace(/:\d+$/, '').toLowerCase()}${path.replace(/[?#].*$/, '')}`;
  if (Object.hasOwn(tellers, asked)) return { url: asked, body: `${client}${tellers[asked]}` };
  if (installer.test(asked)) return pageAt('get.docker.com', '/', client);
  // The content is a placeholder, since the shell recognizes a downloaded program by its name.
  if (/^dl\.min(?:io)?\.io\/client\/mc\/release\/linux-\w+\/mc$/.test(asked)) return { url: asked, body: assumedText };
  const program = release.exec(asked)?.[1];
  if (program !== undefined) return { url: asked, body: downloaded(program.toLowerCase(), asked) };
  return pages.find(({ url }) => url === asked);
}
