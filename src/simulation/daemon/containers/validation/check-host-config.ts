import type { HostConfig } from '../../../../api';
import { DaemonError, invalid } from '../../../../api/errors';
import type { Container } from '../container';
import { capabilities } from './capabilities';
import { checkHostsAndPorts } from './check-config';
import { targetProblem } from './check-mounts';
import type { CheckHost } from './check-resources';
import { checkResources } from './check-resources';

const knownCapabilities = new Set(['ALL', ...capabilities]);
const runtimes = new Set(['', 'runc', 'io.containerd.runc.v2', 'io.containerd.runtime.v1.linux']);
const restartPolicies = new Set(['', 'no', 'always', 'on-failure', 'unless-stopped']);

/** Validates a new container's `HostConfig`, in the engine's order and with its messages. */
export function checkHostConfig(hostConfig: HostConfig, host: CheckHost): void {
  const { oldWords, checksEarly, readsAddresses } = host.profile;
  const restarts = hostConfig.RestartPolicy?.Name && hostConfig.RestartPolicy.Name !== 'no';
  if (hostConfig.AutoRemove && restarts) throw invalid("can't create 'AutoRemove' container with restart policy");
  checkHostsAndPorts(hostConfig, !readsAddresses);
  checkRestartPolicy(hostConfig.RestartPolicy, oldWords);
  checkCapabilities(hostConfig);
  checkResources(hostConfig, host);
  if (checksEarly) checkNamespaces(hostConfig);
  if (Number(hostConfig.ShmSize ?? 0) < 0) throw invalid('SHM size can not be less than 0');
  const score = Number(hostConfig.OomScoreAdj ?? 0);
  if (Math.abs(score) > 1000) throw invalid(`Invalid value ${score}, range for oom score adj is [-1000, 1000]`);
  const runtime = String(hostConfig.Runtime ?? '');
  if (!runtimes.has(runtime)) {
    throw invalid(oldWords ? `Unknown runtime specified ${runtime}` : `unknown or invalid runtime name: ${runtime}`);
  }
  for (const target of Object.keys((hostConfig.Tmpfs as object | null | undefined) ?? {})) {
    const why = targetProblem(target);
    if (why !== undefined) throw invalid(why);
  }
  const namespace = String(hostConfig.CgroupnsMode ?? '');
  if (!['', 'host', 'private'].includes(namespace)) throw invalid(`invalid cgroup namespace mode: ${namespace}`);
  if (checksEarly && Object.hasOwn((hostConfig.Annotations as object | null | undefined) ?? {}, ''))
    throw invalid('invalid Annotations: the empty string is not permitted as an annotation key');
}

export function isIpcMode(mode: unknown): boolean {
  return /^(?:|none|private|host|shareable|container:.*)$/s.test(String(mode ?? ''));
}

/** Validates the IPC, PID and UTS modes. The older engine checks them only when it starts the container. */
function checkNamespaces({ IpcMode, PidMode, UTSMode }: HostConfig): void {
  if (!isIpcMode(IpcMode)) throw invalid(`invalid IPC mode: ${IpcMode}`);
  const pid = String(PidMode ?? '');
  if (!/^(?:|host|container:.+)$/s.test(pid)) throw invalid(`invalid PID mode: ${pid}`);
  const uts = String(UTSMode ?? '');
  if (uts !== '' && uts !== 'host') throw invalid(`invalid UTS mode: ${uts}`);
}

/** Throws if a namespace mode or a link refers to a container that doesn't exist. */
export function checkReferencedContainers(
  hostConfig: HostConfig,
  find: (reference: string) => Container | undefined,
): void {
  for (const mode of [hostConfig.IpcMode, hostConfig.PidMode]) {
    const [kind, other = ''] = String(mode ?? '').split(/:(.*)/s);
    if (kind === 'container' && !find(other)) throw invalid(`No such container: ${other}`);
  }
  // On a user-defined network a link is only an alias, and its target may start later or on another machine (DISC-58).
  const mode = hostConfig.NetworkMode || 'default';
  if (!['default', 'bridge', 'host', 'none'].includes(mode) && !mode.startsWith('container:')) return;
  for (const link of hostConfig.Links ?? []) {
    if (link === '') throw new DaemonError('system', 'empty string specified for links');
    const [name = '', , ...more] = link.split(':');
    if (more.length > 0) throw new DaemonError('system', `bad format for links: ${link}`);
    const why = name === '' ? 'invalid name or ID supplied: ""' : `No such container: ${name}`;
    if (!find(name)) throw invalid(`could not get container for ${name}: ${why}`);
  }
}

/** Throws 400 for an invalid restart policy. */
export function checkRestartPolicy(policy: HostConfig['RestartPolicy'], old: boolean): void {
  const { Name: name = '', MaximumRetryCount: retries = 0 } = policy ?? {};
  if (!restartPolicies.has(name)) {
    throw invalid(
      old
        ? `invalid restart policy '${name}'`
        : `invalid restart policy: unknown policy '${name}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`,
    );
  }
  if (name !== 'on-failure' && name !== '' && retries !== 0) {
    throw invalid(
      old
        ? `maximum retry count cannot be used with restart policy '${name}'`
        : `invalid restart policy: maximum retry count can only be used with 'on-failure'`,
    );
  }
  if (retries < 0) {
    throw invalid(
      old
        ? 'maximum retry count cannot be negative'
        : `invalid restart policy: maximum retry count cannot be negative${name === 'on-failure' ? '' : " and can only be used with 'on-failure'"}`,
    );
  }
}

function checkCapabilities(hostConfig: HostConfig): void {
  for (const key of ['CapAdd', 'CapDrop'] as const) {
    for (const given of (hostConfig[key] as readonly string[] | null | undefined) ?? []) {
      const name = given.toUpperCase().replace(/^CAP_/, '');
      if (!knownCapabilities.has(name)) throw invalid(`invalid ${key}: unknown capability: "CAP_${name}"`);
    }
  }
}

/**
 * Normalises a `HostConfig` as the engine stores it: swap defaults to the size of the memory, and links get their short
 * form.
 */
export function completeHostConfig(hostConfig: HostConfig): HostConfig {
  const { Memory: memory = 0, Links } = hostConfig;
  const swap = memory > 0 && !hostConfig.MemorySwap;
  const long = Links?.some((link) => link.startsWith('/')) ?? false;
  const { IpcMode, PidMode, Privileged, SecurityOpt } = hostConfig;
  const options = (SecurityOpt as readonly string[] | null | undefined) ?? [];
  // Docker disables SELinux labels for a container that is privileged or shares the host's IPC or PID namespace.
  const bare = Privileged === true || IpcMode === 'host' || PidMode === 'host';
  const unlabelled = bare && !options.some((option) => option.split('=')[0] === 'label');
  // Most containers need no change, so they share the `HostConfig` object of the request.
  if (!swap && !long && !unlabelled) return hostConfig;
  const complete = completed.get(hostConfig) ?? {
    ...hostConfig,
    ...(swap && { MemorySwap: 2 * memory }),
    ...(long && { Links: Links!.map(shortLink) }),
    ...(unlabelled && { SecurityOpt: [...options, 'label=disable'] }),
  };
  completed.set(hostConfig, complete);
  return complete;
}

/** Caches the results, since the tasks of a service all pass the same `HostConfig`. */
const completed = new WeakMap<HostConfig, HostConfig>();

/**
 * Converts a link such as `/db:/web/store` to `db:store`. Inspect shows the long form, and some clients send it back.
 */
function shortLink(link: string): string {
  return link.replace(/^\/([^:]*):(?:.*\/)?/, '$1:');
}
