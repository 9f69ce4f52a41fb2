import type { HealthConfig } from '../../api';
import { descriptionLabel } from '../../api';
import type { Outcome } from '../../swarm/precedent';
import type { CreateRequest } from '../containers/create';

/** Changes the container of a copied swarm's task so that it fares as in the original. */
export function withOutcome(request: CreateRequest, outcome: Outcome | undefined): CreateRequest {
  if (!outcome || 'Err' in outcome) return request;
  const { config, hostConfig, task } = request;
  const Healthcheck = passing(config.Healthcheck);
  if (outcome.Kind === 'healthy') return { ...request, config: { ...config, Healthcheck } };
  const description = {
    command: ['/usr/local/bin/stand-in'],
    logs: "This program isn't simulated. Its container ends or runs as in the original swarm.\n",
    behaviour: outcome.Kind === 'exits' ? { runsFor: 0.5, exitCode: outcome.ExitCode } : { anyPort: true },
  };
  const { Image, Env, Hostname } = config;
  const Labels = { ...config.Labels, [descriptionLabel]: JSON.stringify(description) };
  const { NetworkMode, Dns, DnsSearch, DnsOptions, ExtraHosts } = hostConfig ?? {};
  return {
    ...request,
    config: { Image, Env, Labels, Healthcheck, ...(Hostname && { Hostname }) },
    hostConfig: { NetworkMode, Dns, DnsSearch, DnsOptions, ExtraHosts },
    task: task && { ...task, files: undefined, unreadable: undefined, isOneOff: undefined },
  };
}

/** A check that passes after the same time. An image whose check is a program of its own may lack `true`. */
function passing(check: HealthConfig | undefined): HealthConfig {
  const [kind, program = ''] = check?.Test ?? [];
  const hasTools = kind === 'CMD-SHELL' || (kind === 'CMD' && !program.includes('/'));
  return { ...check, Test: hasTools ? ['CMD', 'true'] : ['NONE'] };
}
