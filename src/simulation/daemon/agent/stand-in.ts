import type { HealthConfig } from '../../../api';
import { descriptionLabel } from '../../../api';
import type { Outcome } from '../../swarm/precedent';
import type { CreateRequest } from '../containers/create';

/** The placeholder command that replaces an unsimulated program. Its log reveals nothing about the real program. */
export const standIn = '/usr/local/bin/stand-in';

/** Changes the container of a copied swarm's task so that the task has the same outcome as in the original. */
export function withOutcome(request: CreateRequest, outcome: Outcome | undefined): CreateRequest {
  if (!outcome || 'Err' in outcome) return request;
  const { config, task } = request;
  const waived = outcome.Kind === 'exits' ? undefined : outcome.Waived;
  const hostConfig = { ...request.hostConfig };
  for (const setting of waived ?? []) delete hostConfig[setting];
  if (outcome.Kind === 'starts') return { ...request, hostConfig };
  const Healthcheck = passingHealthCheck(config.Healthcheck);
  if (outcome.Kind === 'healthy') return { ...request, hostConfig, config: { ...config, Healthcheck } };
  const description = {
    command: [standIn],
    logs: "This program isn't simulated. Its container ends or runs as in the original swarm.\n",
    behaviour: outcome.Kind === 'exits' ? { runsFor: 0.5, exitCode: outcome.ExitCode } : { anyPort: true },
  };
  const { Image, Env, Hostname } = config;
  const Labels = { ...config.Labels, [descriptionLabel]: JSON.stringify(description) };
  const { NetworkMode, Dns, DnsSearch, DnsOptions, ExtraHosts, LogConfig, Sysctls, Ulimits, CapAdd, CapDrop } =
    hostConfig;
  const checked = waived && { LogConfig, Sysctls, Ulimits, CapAdd, CapDrop };
  return {
    ...request,
    config: { Image, Env, Labels, Healthcheck, ...(Hostname && { Hostname }) },
    hostConfig: { NetworkMode, Dns, DnsSearch, DnsOptions, ExtraHosts, ...checked },
    task: task && { ...task, files: undefined, unreadable: undefined, isOneOff: undefined },
  };
}

/**
 * Returns a health check with the same timing that always passes. If the original check is a custom program, the image
 * may lack `true`, so the check is disabled instead.
 */
function passingHealthCheck(check: HealthConfig | undefined): HealthConfig {
  const [kind, program = ''] = check?.Test ?? [];
  const hasTools = kind === 'CMD-SHELL' || (kind === 'CMD' && !program.includes('/'));
  return { ...check, Test: hasTools ? ['CMD', 'true'] : ['NONE'] };
}
