import type { Process } from '../../../unix';
import { toolName } from '../../../unix';
import type { ProcessEntry } from '../../../unix/process-table';
import { askGuests } from '../../installed-guests';
import type { Container } from '../container';
import { withoutEntrypointScript } from './entry-scripts';
import { mainProcessOf, runsOwnEntrypoint } from './main-process';

type ListedProcess = Omit<ProcessEntry, 'signal' | 'vanish'>;

/** Returns the PID of a container's command. With `--init`, the init process is PID 1. */
export const commandPid = ({ hostConfig }: Container): number => (hostConfig.Init ? 7 : 1);

/** Returns the account to which an image's entrypoint script switches with `gosu`. */
function serverUser(container: Container): string | undefined {
  const { accounts = {}, tools, entrypointRunsArguments } = container.definition;
  const handsOver = entrypointRunsArguments && tools?.includes('gosu') && runsOwnEntrypoint(container);
  return handsOver ? Object.keys(accounts)[0] : undefined;
}

/** Returns the processes that a container starts with: its init, its command and a server's workers. */
export function firstProcesses(container: Container): ListedProcess[] {
  const { definition, argv, startedAt: started } = container;
  // List the command rather than the image's entrypoint script, which has replaced itself with that command.
  const main = mainProcessOf(container);
  const next = container.shellServer?.exec ? container.shellServer : undefined;
  const words =
    next?.argv ??
    (definition.unknown && main.kind === 'program' ? main.argv : withoutEntrypointScript(definition, argv));
  const isServer = (next ?? (main.kind === 'server' ? main : undefined))?.behaviour.site !== undefined;
  const titles = (isServer && askGuests((guest) => guest.titles?.(toolName(words[0] ?? ''), words, container))) || {};
  const given = container.user || 'root';
  const user = (isServer && given === 'root' && serverUser(container)) || given;
  const pid = commandPid(container);
  const children = (titles.children ?? []).map((title, index) => ({
    pid: 29 + index,
    parent: pid,
    user: (user === 'root' && titles.user) || user,
    argv: title.split(' '),
    started,
  }));
  const init = { pid: 1, parent: 0, user: given, argv: ['/sbin/docker-init', '--', ...argv], started };
  const own = { pid, parent: Number(pid > 1), user, argv: titles.own ?? words, started };
  return [...(pid > 1 ? [init] : []), own, ...children];
}

/** Returns a container's current processes, with their PIDs inside the container. */
export const processesIn = (container: Container): readonly ListedProcess[] =>
  container.processes?.list() ?? (container.isUp ? firstProcesses(container) : []);

/**
 * Updates the process table when a server replaces a container's script: sets the server's title and adds its workers.
 */
export function showServer(container: Container, { processes, pid, env, user }: Process): void {
  if (pid !== commandPid(container)) return;
  for (const entry of firstProcesses(container))
    if (entry.pid === pid) processes.rename(pid, { argv: entry.argv, env, user: user || entry.user });
    else if (entry.parent === pid) processes.add({ ...entry, pid: processes.takePid(), signal() {}, vanish() {} });
}
