import type { Files } from '../../files';
import { normalizePath } from '../../files/file-system';
import type { Process } from '../../process';

/**
 * The files that a package installs besides programs, by path. A value is the file's text, or `-> ` and a link's
 * target.
 */
type Brought = Readonly<Record<string, string>>;

const page = (title: string, text: string): string =>
  `<!DOCTYPE html>\n<html>\n<head>\n<title>${title}</title>\n</head>\n<body>\n<h1>${title}</h1>\n<p>${text}</p>\n</body>\n</html>\n`;

const nginxPage = page('Welcome to nginx!', 'A simulated nginx shows this page until you give it your own.');

/** Returns nginx's config and log files, for a distribution's nginx user and its server config paths. */
const nginxFiles = (user: string, ...servers: readonly string[]): Brought => ({
  '/etc/nginx/nginx.conf': `user ${user};\nworker_processes auto;\npid /run/nginx.pid;\n\nevents {\n\tworker_connections 768;\n}\n\nhttp {\n\tsendfile on;\n\tinclude /etc/nginx/mime.types;\n\tdefault_type application/octet-stream;\n\taccess_log /var/log/nginx/access.log;\n\terror_log /var/log/nginx/error.log;\n${servers.map((files) => `\tinclude ${files};\n`).join('')}}\n`,
  '/etc/nginx/mime.types':
    'types {\n    text/html html htm shtml;\n    text/css css;\n    text/plain txt;\n    application/javascript js;\n    application/json json;\n    image/png png;\n    image/jpeg jpeg jpg;\n    image/svg+xml svg svgz;\n}\n',
  '/var/log/nginx/access.log': '',
  '/var/log/nginx/error.log': '',
});

const apacheServer = (root: string): string =>
  `<VirtualHost *:80>\n\tServerAdmin webmaster@localhost\n\tDocumentRoot ${root}\n</VirtualHost>\n`;

/** Returns supervisord.conf as Supervisor's packages ship it, including the `nodaemon` line that Dockerfiles edit. */
export const sampleSupervisorConfig = (log: string): string =>
  `[unix_http_server]\nfile=/var/run/supervisor.sock\n\n[supervisord]\nlogfile=${log}\n;nodaemon=false\n\n[rpcinterface:supervisor]\nsupervisor.rpcinterface_factory = supervisor.rpcinterface:make_main_rpcinterface\n\n[supervisorctl]\nserverurl=unix:///var/run/supervisor.sock\n\n`;

/** Returns supervisord.conf for a distribution's log path and its pattern of program config files. */
const supervisorSettings = (log: string, programs: string): string =>
  `${sampleSupervisorConfig(log)}[include]\nfiles = ${programs}\n`;

/** The files of the web server, Supervisor and cron packages on Debian and Ubuntu. */
const ofDebian: Readonly<Record<string, Brought>> = {
  cron: { '/etc/crontab': 'SHELL=/bin/sh\n', '/etc/cron.d/.placeholder': '' },
  supervisor: {
    '/etc/supervisor/supervisord.conf': supervisorSettings(
      '/var/log/supervisor/supervisord.log',
      '/etc/supervisor/conf.d/*.conf',
    ),
    '/etc/supervisor/conf.d/.placeholder': '',
    '/var/log/supervisor/.placeholder': '',
  },
  nginx: {
    ...nginxFiles('www-data', '/etc/nginx/conf.d/*.conf', '/etc/nginx/sites-enabled/*'),
    '/etc/nginx/sites-available/default':
      'server {\n\tlisten 80 default_server;\n\tlisten [::]:80 default_server;\n\troot /var/www/html;\n\tindex index.html index.htm index.nginx-debian.html;\n\tserver_name _;\n\n\tlocation / {\n\t\ttry_files $uri $uri/ =404;\n\t}\n}\n',
    '/etc/nginx/conf.d/.placeholder': '',
    '/etc/nginx/snippets/.placeholder': '',
    '/etc/nginx/proxy_params':
      'proxy_set_header Host $host;\nproxy_set_header X-Real-IP $remote_addr;\nproxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;\nproxy_set_header X-Forwarded-Proto $scheme;\n',
    '/etc/nginx/sites-enabled/default': '-> /etc/nginx/sites-available/default',
    '/var/www/html/index.nginx-debian.html': nginxPage,
  },
  haproxy: {
    '/etc/haproxy/haproxy.cfg':
      'global\n\tlog /dev/log\tlocal0\n\tuser haproxy\n\tgroup haproxy\n\tdaemon\n\ndefaults\n\tlog\tglobal\n\tmode\thttp\n\toption\thttplog\n\ttimeout connect 5000\n\ttimeout client  50000\n\ttimeout server  50000\n',
  },
  apache2: {
    '/etc/apache2/apache2.conf': 'Include ports.conf\nIncludeOptional sites-enabled/*.conf\n',
    '/etc/apache2/envvars':
      'export APACHE_RUN_USER=www-data\nexport APACHE_RUN_GROUP=www-data\nexport APACHE_LOG_DIR=/var/log/apache2\nexport APACHE_PID_FILE=/var/run/apache2/apache2.pid\nexport APACHE_RUN_DIR=/var/run/apache2\nexport APACHE_LOCK_DIR=/var/lock/apache2\n',
    '/etc/apache2/ports.conf': 'Listen 80\n',
    '/etc/apache2/sites-available/000-default.conf': apacheServer('/var/www/html'),
    '/etc/apache2/sites-enabled/000-default.conf': '-> /etc/apache2/sites-available/000-default.conf',
    '/var/www/html/index.html': page('Apache2 Default Page: It works', 'It works!'),
  },
};

/** The files of the web server and Supervisor packages on Alpine. */
const ofAlpine: Readonly<Record<string, Brought>> = {
  supervisor: { '/etc/supervisord.conf': supervisorSettings('/var/log/supervisord.log', '/etc/supervisor.d/*.ini') },
  nginx: {
    ...nginxFiles('nginx', '/etc/nginx/http.d/*.conf'),
    '/etc/nginx/http.d/default.conf':
      'server {\n\tlisten 80 default_server;\n\tlisten [::]:80 default_server;\n\n\tlocation / {\n\t\treturn 404;\n\t}\n}\n',
    '/var/lib/nginx/html/index.html': nginxPage,
  },
  apache2: {
    '/etc/apache2/httpd.conf': 'Listen 80\nDocumentRoot "/var/www/localhost/htdocs"\n',
    '/var/www/localhost/htdocs/index.html': '<html><body><h1>It works!</h1></body></html>\n',
  },
};

/** The files of the web server packages on CentOS and related systems. */
const ofRedHat: Readonly<Record<string, Brought>> = {
  nginx: {
    ...nginxFiles('nginx', '/etc/nginx/conf.d/*.conf', '/etc/nginx/default.conf'),
    '/etc/nginx/default.conf': 'server {\n\tlisten 80;\n\tserver_name _;\n\troot /usr/share/nginx/html;\n}\n',
    '/usr/share/nginx/html/index.html': nginxPage,
  },
  httpd: { '/etc/httpd/conf/httpd.conf': 'Listen 80\nDocumentRoot "/var/www/html"\n' },
};

/** Removes a path on the simulated machine only. A real file or folder of the user's at that path isn't touched. */
export function removeSimulatedPath(fs: Files, path: string): void {
  let folder = normalizePath('..', path);
  while (!fs.exists(folder)) folder = normalizePath('..', folder);
  fs.spare?.(folder);
  fs.spare?.(path);
  fs.remove(path);
}

/**
 * Installs a package's files, keeping any that already exist. With `replaces`, the package's files hide the user's real
 * files that a machine shows at the same paths.
 */
export function installPackageFiles(
  { fs }: Process,
  name: string,
  system: 'alpine' | 'debian' | 'redhat',
  replaces = false,
): void {
  const files = { alpine: ofAlpine, debian: ofDebian, redhat: ofRedHat }[system];
  if (!Object.hasOwn(files, name)) return;
  for (const [path, text] of Object.entries(files[name]!)) {
    if (replaces) removeSimulatedPath(fs, path);
    if (fs.exists(path)) continue;
    const folder = path.slice(0, path.lastIndexOf('/'));
    if (!fs.isFolder(folder)) fs.makeFolder(folder);
    if (text.startsWith('-> ')) fs.link(path, text.slice(3));
    else fs.write(path, text);
  }
}
