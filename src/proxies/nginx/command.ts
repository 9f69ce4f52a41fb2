import type { Process, Program } from '../../simulation/unix';
import { toolName } from '../../simulation/unix';
import { formattedTime } from '../../simulation/unix/programs/system/date';
import { readConfiguration } from './conf';
import { emergMessage } from './log';
import { configurationOf, Nginx } from './nginx';

/** Returns the error that would stop nginx from starting with its current files, or undefined. */
function trouble(process: Process, version: string | undefined): string | undefined {
  try {
    new Nginx(process, version).checkSurroundings();
    return undefined;
  } catch (error) {
    return emergMessage(process, error);
  }
}

/** Adds the text of the main configuration file and of every included file to `texts`. Throws on a syntax error. */
export function readTexts(fs: Process['fs'], file: string, texts: Map<string, string>): void {
  const read = (path: string) => {
    const text = fs.read(path);
    if (text !== undefined) texts.set(path, text);
    return text;
  };
  readConfiguration({ read, isFolder: (path) => fs.isFolder(path), list: (path) => fs.list(path) }, file, {
    isAdded: () => true,
  });
}

/** Returns all configuration files, as `nginx -T` prints them. */
function dump({ fs, argv }: Process): string {
  const texts = new Map<string, string>();
  readTexts(fs, configurationOf(argv), texts);
  return [...texts].map(([path, text]) => `# configuration file ${path}:\n${text}\n`).join('');
}

/** Returns true for a command that tests, queries or signals nginx instead of starting it. */
export function isNginxCommand([name = '', ...words]: readonly string[]): boolean {
  if (toolName(name) === 'service') return /^nginx (?:reload|status|stop)$/.test(words.join(' '));
  return toolName(name) === 'nginx' && words.some((word) => /^-(?:q?[tT]q?|[vVs])$/.test(word));
}

/**
 * Imitates `nginx -t`, `-v`, `-s reload` and `service nginx reload` in the server's container. `reload` makes the
 * server reread its files.
 */
export function nginxCommand(
  version: string | undefined,
  signal: (number: number) => void,
  reload: () => void,
): Program {
  return (process) => {
    const { env, stdout, stderr } = process;
    const verb = toolName(process.argv[0] ?? '') === 'service' ? process.argv[2] : undefined;
    if (verb === 'status') {
      stdout('nginx is running.\n');
      return 0;
    }
    if (verb === 'reload') stdout('Reloading nginx: nginx.\n');
    const argv = verb ? ['nginx', '-s', verb] : process.argv;
    if (argv.includes('-v') || argv.includes('-V')) {
      stderr(`nginx version: nginx/${env.get('NGINX_VERSION') ?? '1.27.5'}\n`);
      return 0;
    }
    const file = configurationOf(argv);
    const why = trouble(process, version);
    const isTest = !argv.includes('-s');
    if (why !== undefined) {
      stderr(why);
      if (isTest) stderr(`nginx: configuration file ${file} test failed\n`);
      return 1;
    }
    if (isTest) {
      if (!argv.some((word) => /^-[tT]?q[tT]?$/.test(word)))
        stderr(
          `nginx: the configuration file ${file} syntax is ok\nnginx: configuration file ${file} test is successful\n`,
        );
      if (argv.includes('-T')) stdout(dump(process));
      return 0;
    }
    const action = argv[argv.indexOf('-s') + 1];
    if (action === 'stop' || action === 'quit') signal(action === 'stop' ? 15 : 3);
    else if (action === 'reload' || action === 'reopen') reload();
    else {
      stderr(`nginx: invalid option: "-s ${action ?? ''}"\n`);
      return 1;
    }
    const { pid, sim } = process;
    if (!verb)
      stderr(`${formattedTime(sim.now, '%Y/%m/%d %H:%M:%S')} [notice] ${pid}#${pid}: signal process started\n`);
    return 0;
  };
}
