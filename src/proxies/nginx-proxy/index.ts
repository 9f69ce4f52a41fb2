import type { Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import { envToRecord } from '../../simulation/daemon/containers/network/neighbours';
import type { Guest, HttpReply, Server } from '../../simulation/daemon/guest';
import { failedStartWith } from '../../simulation/daemon/guests/start';
import { stripPrefixLength } from '../../simulation/network/address';
import type { HttpRequest, Process } from '../../simulation/unix';
import { Nginx } from '../nginx/nginx';

const file = '/etc/nginx/conf.d/default.conf';
const head = `map $http_x_forwarded_proto $proxy_x_forwarded_proto {
    default $http_x_forwarded_proto;
    '' $scheme;
}
http2 on;
proxy_set_header Host $http_host;
proxy_set_header X-Real-IP $remote_addr;
proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
proxy_set_header X-Forwarded-Host $host;
proxy_set_header X-Forwarded-Proto $proxy_x_forwarded_proto;
proxy_set_header X-Forwarded-Port $server_port;
proxy_set_header X-Original-URI $request_uri;
`;

const block = (name: string, lines: readonly (string | false | undefined)[]): string =>
  `${name} {\n${lines.flatMap((line) => (line ? `${line.trimEnd().replace(/^/gm, '    ')}\n` : [])).join('')}}\n`;

/**
 * Imitates `nginxproxy/nginx-proxy`: nginx with a server block for each `VIRTUAL_HOST` among the local containers. It
 * regenerates its file when a request arrives.
 */
class NginxProxy implements Server {
  #text: string | undefined;
  #nginx: Nginx | undefined;

  constructor(
    private readonly process: Process,
    private readonly neighbours: Neighbours,
  ) {}

  /** The startup error if the Docker socket isn't mounted. */
  get trouble(): string | undefined {
    const { env, machine } = this.process;
    const socket = /^unix:\/\/(.*)/.exec(env.get('DOCKER_HOST') ?? '')?.[1];
    return socket && !machine?.mounts.some(({ target }) => `${socket}/`.startsWith(`${target}/`))
      ? `ERROR: you need to share your Docker host socket with a volume at ${socket}\n`
      : undefined;
  }

  #configuration(): string {
    const { env, fs, sandbox } = this.process;
    const networks = sandbox?.endpoints.filter((one) => one.networkName !== 'ingress').map((one) => one.networkID);
    const routes = this.neighbours.settings().flatMap(({ env, ports, endpoints }) => {
      const given = envToRecord(env);
      const near = endpoints.find(({ networkID, address }) => address && networks?.includes(networkID));
      const port = Number(given.VIRTUAL_PORT) || (ports.length === 1 ? ports[0] : 80);
      const server = near && `server ${stripPrefixLength(near.address)}:${port};`;
      const hosts = given.VIRTUAL_HOST?.match(/[^,\s]+/g) ?? [];
      return hosts.map((host) => ({ host, path: given.VIRTUAL_PATH || '/', server, given }));
    });
    const listen = `listen ${env.get('HTTP_PORT') ?? 80}`;
    const include = (path: string) => fs.exists(path) && `include ${path};`;
    const servers = [...new Set(routes.map(({ host }) => host))].sort().flatMap((host, number) => {
      const own = routes.filter((one) => one.host === host);
      const paths = [...new Set(own.map(({ path }) => path))].map((path, index) => {
        const all = own.filter((one) => one.path === path);
        const name = index === 0 && /^[\w.-]+$/.test(host) ? host : `upstream-${number}-${index}`;
        const reached = all.flatMap(({ server }) => server ?? []);
        const passwords = `/etc/nginx/htpasswd/${host}`;
        return {
          upstream: block(`upstream ${name}`, reached.length > 0 ? reached : ['server 127.0.0.1 down;']),
          location: block(`location ${path}`, [
            `proxy_pass http://${name}${all[0]!.given.VIRTUAL_DEST ?? ''};`,
            fs.exists(passwords) && `auth_basic "Restricted ${host}";\nauth_basic_user_file ${passwords};`,
            include(`/etc/nginx/vhost.d/${host}_location`) || include('/etc/nginx/vhost.d/default_location'),
          ]),
        };
      });
      const { CERT_NAME, HTTPS_METHOD = env.get('HTTPS_METHOD') ?? 'redirect' } = own[0]!.given;
      const isSecure =
        HTTPS_METHOD !== 'nohttps' &&
        [CERT_NAME ?? host, host.replace(/^[^.]*\./, '')].some((name) => fs.exists(`/etc/nginx/certs/${name}.crt`));
      const usual = host === env.get('DEFAULT_HOST') ? ' default_server' : '';
      const plain = `${listen}${usual};`;
      const redirects = isSecure && HTTPS_METHOD === 'redirect';
      return [
        ...paths.map(({ upstream }) => upstream),
        redirects ? block('server', [`server_name ${host};`, plain, 'return 301 https://$host$request_uri;']) : '',
        block('server', [
          `server_name ${host};`,
          (!isSecure || HTTPS_METHOD === 'noredirect') && plain,
          isSecure && `listen 443 ssl${usual};`,
          include(`/etc/nginx/vhost.d/${host}`) || include('/etc/nginx/vhost.d/default'),
          ...paths.map(({ location }) => location),
          own.every(({ path }) => path !== '/') && block('location /', ['return 404;']),
        ]),
      ];
    });
    return [head, block('server', ['server_name _;', `${listen};`, 'listen 443 ssl;', 'return 503;']), ...servers].join(
      '',
    );
  }

  /** The nginx for the current configuration. If a new file has an error, the previous configuration stays in use. */
  get #current(): Nginx | undefined {
    const text = this.#configuration();
    if (text === this.#text) return this.#nginx;
    this.#text = text;
    try {
      this.process.fs.write(file, text);
      this.#nginx = new Nginx(this.process);
    } catch (error) {
      this.process.stderr(`nginx: [emerg] ${(error as Error).message}\n`);
    }
    return this.#nginx;
  }

  listens(port: number): boolean {
    return this.#current?.listens(port) ?? false;
  }

  answer(port: number, request: HttpRequest): HttpReply {
    return this.#current!.answer(port, request);
  }
}

export const nginxProxy: Guest = {
  servers: {
    'nginx-proxy': {
      open: ({ process, neighbours }) => new NginxProxy(process, neighbours),
      check: ({ process, neighbours }) => failedStartWith(new NginxProxy(process, neighbours).trouble),
    },
  },
};
