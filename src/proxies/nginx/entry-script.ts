// Imitates the nginx image's entry script, which runs scripts and fills in templates before nginx starts.

import type { Container } from '../../simulation/daemon/containers/container';
import { scriptRunBy } from '../../simulation/daemon/containers/processes/last-commands';
import type { Process, Program } from '../../simulation/unix';
import { toolName } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive, finish } from '../../simulation/unix/run-command';
import { nginxRegex } from './regex';

const folder = '/docker-entrypoint.d';
const ofResolvers = '15-local-resolvers.envsh';
const ofTemplates = '20-envsubst-on-templates.sh';

function log({ env, stdout }: Process, line: string): void {
  if (!env.get('NGINX_ENTRYPOINT_QUIET_LOGS')) stdout(`${line}\n`);
}

/** Lists the files in a folder and its subfolders, as relative paths. */
function filesIn(fs: Process['fs'], top: string, depth = 8): string[] {
  return (depth > 0 && fs.isFolder(top) ? fs.list(top) : []).flatMap((name) =>
    fs.isFolder(`${top}/${name}`) ? filesIn(fs, `${top}/${name}`, depth - 1).map((one) => `${name}/${one}`) : name,
  );
}

/**
 * Writes each `NAME.template` to `conf.d/NAME` with its variables expanded. With `keeps`, skips files that another
 * script has written.
 */
function fillTemplates(process: Process, keeps = false): number {
  const { fs, env, cwd } = process;
  const setting = (name: string, usual: string) => env.get(`NGINX_ENVSUBST_${name}`) || usual;
  const from = normalizePath(setting('TEMPLATE_DIR', '/etc/nginx/templates'), cwd);
  const to = normalizePath(setting('OUTPUT_DIR', '/etc/nginx/conf.d'), cwd);
  const suffix = setting('TEMPLATE_SUFFIX', '.template');
  const filter = nginxRegex(setting('FILTER', ''));
  if (!fs.isFolder(from)) return 0;
  if (!fs.isFolder(to) || fs.isReadOnly?.(to) || fs.denies?.(to, 2)) {
    log(process, `${ofTemplates}: ERROR: ${from} exists, but ${to} is not writable`);
    return 0;
  }
  const valueIn = (name: string) => (filter?.test(name) === false ? undefined : env.get(name));
  for (const name of filesIn(fs, from).filter((one) => one.endsWith(suffix))) {
    const target = `${to}/${name.slice(0, -suffix.length)}`;
    if (keeps && fs.isWritten(target)) continue;
    log(process, `${ofTemplates}: Running envsubst on ${from}/${name} to ${target}`);
    const text = fs.read(`${from}/${name}`) ?? '';
    try {
      for (const { index } of target.matchAll(/(?<=.)\//g))
        if (!fs.isFolder(target.slice(0, index))) fs.makeFolder(target.slice(0, index));
      fs.write(
        target,
        text.replace(/\$\{(\w+)\}|\$(\w+)/g, (whole, braced, plain) => valueIn(braced ?? plain) ?? whole),
      );
    } catch (error) {
      process.stderr(`${folder}/${ofTemplates}: cannot create ${target}: ${(error as Error).message}\n`);
      return 1;
    }
  }
  return 0;
}

function findResolvers({ env, fs }: Process): number {
  const servers = fs.read('/etc/resolv.conf')?.match(/(?<=^nameserver\s+)\S+/gm) ?? [];
  if (env.get('NGINX_ENTRYPOINT_LOCAL_RESOLVERS'))
    env.set('NGINX_LOCAL_RESOLVERS', servers.map((one) => (one.includes(':') ? `[${one}]` : one)).join(' '));
  return 0;
}

/** Sources a file in a shell, then copies the shell's exported variables to the process. */
function* source(process: Process, path: string): Run {
  const mark = '--exported--';
  let said = '';
  const stdout = (text: string): void => {
    said += text;
  };
  const argv = ['sh', '-c', `set -e; f=$1; set --; . "$f"; echo ${mark}; env`, '/docker-entrypoint.sh', path];
  const status = yield* call(derive(process, { argv, stdout }));
  const [own = '', exported] = said.split(`${mark}\n`);
  if (own) process.stdout(own);
  if (exported) process.env.clear();
  for (const [, name, value] of exported?.matchAll(/^([\w.-]+)=(.*(?:\n(?![\w.-]+=|$(?!\n)).*)*)/gm) ?? [])
    process.env.set(name!, value!);
  return status;
}

/**
 * Returns true if a user's script runs the image's `docker-entrypoint.d` scripts, which aren't real files in the
 * simulation.
 */
function callsScripts({ argv, config }: Container, { fs, cwd }: Process): boolean {
  const read = (word: string) => fs.read(normalizePath(word, cwd));
  return [argv, config.Cmd ?? []].some((words) => /^[^#\n]*docker-entrypoint\.d/m.test(scriptRunBy(words, read) ?? ''));
}

/**
 * Runs the image's and the user's startup scripts in name order, if `argv` calls for them. Returns the exit code of the
 * first that fails, or 0.
 */
export function* runStartScripts(container: Container, first: Process, argv = container.argv): Run {
  const { definition, files, mounts, task } = container;
  const hasTemplates = definition.files?.['/etc/nginx/templates/'] !== undefined;
  if (!(hasTemplates || definition.steps || definition.servers || files || task?.files || mounts.length > 0)) return 0;
  const script = argv.findIndex((word) => toolName(word) === 'docker-entrypoint.sh');
  if (script < 0 || !/^nginx(?:-debug)?$/.test(argv[script + 1] ?? ''))
    return callsScripts(container, first) ? fillTemplates(first, true) : 0;
  // The scripts share their environment variables, but nginx doesn't inherit them.
  const process = derive(first, { env: new Map(first.env) });
  const { fs } = process;
  const given = filesIn(fs, folder).filter((one) => /\.(?:env)?sh$/.test(one));
  const isHidden = mounts.some(({ type, target, assumed }) => type === 'bind' && target === folder && !assumed);
  const names = [...new Set([...given, ...(isHidden ? [] : [ofResolvers, ofTemplates])])];
  const rank = (name: string) => name.replace(/\d+/g, (digits) => digits.padStart(9, '0'));
  for (const name of names.sort((a, b) => (rank(a) < rank(b) ? -1 : 1))) {
    const path = `${folder}/${name}`;
    let status = 0;
    if (!given.includes(name)) status = name === ofTemplates ? fillTemplates(process) : findResolvers(process);
    else if (((fs.stat(path)?.mode ?? 0) & 0o111) === 0)
      log(process, `/docker-entrypoint.sh: Ignoring ${path}, not executable`);
    else {
      const isSourced = name.endsWith('.envsh');
      log(process, `/docker-entrypoint.sh: ${isSourced ? 'Sourcing' : 'Launching'} ${path}`);
      status = yield* isSourced ? source(process, path) : call(derive(process, { argv: [path] }));
    }
    if (status !== 0) return status;
  }
  return 0;
}

/** Wraps a command such as `nginx -t` so that the startup scripts run first. */
export const afterStartScripts = (container: Container, command: Program, argv?: readonly string[]): Program =>
  function* (process) {
    return (yield* runStartScripts(container, process, argv)) || (yield* finish(command, process));
  };
