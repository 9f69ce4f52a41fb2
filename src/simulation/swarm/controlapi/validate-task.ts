import type { ContainerSpec, HealthConfig, Resources, RestartPolicy, TaskSpec } from '../../../api';
import { isImageReference } from '../../../formats/reference';
import { goQuote } from '../../../formats/template/literals';
import { parseConstraints } from '../constraint';
import { StatusError } from '../status-error';
import { invalidArgumentStatus } from './names';
import { validateTemplates } from './templates';
import { validateReferences } from './validate-references';

const minCPUs = 1_000_000;
const minMemory = 4 * 1024 * 1024;

/** Throws StatusError for the first error in a task's spec, checking in SwarmKit's order (API-25). */
export function validateTaskSpec(spec: TaskSpec | undefined): void {
  validateResources(spec?.Resources?.Limits);
  validateResources(spec?.Resources?.Reservations);
  validateRestartPolicy(spec?.RestartPolicy);
  validateConstraints(spec?.Placement?.Constraints);
  if (spec?.ContainerSpec) validateReferences(spec.ContainerSpec);
  if (spec?.ContainerSpec) validateContainer(spec.ContainerSpec);
  else if (!spec?.PluginSpec && !spec?.NetworkAttachmentSpec) throw invalidArgumentStatus('TaskSpec: missing runtime');
}

/** Refuses CPU or memory values below the minimum (SCHED-60). */
function validateResources(resources: Resources | undefined): void {
  const { NanoCPUs = 0, MemoryBytes = 0 } = resources ?? {};
  if (NanoCPUs !== 0 && NanoCPUs < minCPUs) {
    throw invalidArgumentStatus(`invalid cpu value ${shortest(NanoCPUs / 1e9)}: Must be at least 0.001`);
  }
  if (MemoryBytes !== 0 && MemoryBytes < minMemory) {
    throw invalidArgumentStatus(`invalid memory value ${MemoryBytes}: Must be at least 4MiB`);
  }
}

/** Formats a number like Go's `%g`: below 0.0001, with a two-digit exponent. */
function shortest(value: number): string {
  if (value === 0 || Math.abs(value) >= 1e-4) return String(value);
  return value.toExponential().replace(/e-(\d)$/, 'e-0$1');
}

function validateRestartPolicy(policy: RestartPolicy | undefined): void {
  if ((policy?.Delay ?? 0) < 0) throw invalidArgumentStatus('TaskSpec: restart-delay cannot be negative');
  if ((policy?.Window ?? 0) < 0) throw invalidArgumentStatus('TaskSpec: restart-window cannot be negative');
}

/** Throws for malformed constraints, with the gRPC code Unknown (SCHED-31). */
function validateConstraints(constraints: readonly string[] | undefined): void {
  try {
    parseConstraints(constraints ?? []);
  } catch (error) {
    throw new StatusError('Unknown', (error as Error).message);
  }
}

function validateContainer(spec: ContainerSpec): void {
  validateTemplates(spec);
  if (!spec.Image) throw invalidArgumentStatus('ContainerSpec: image reference must be provided');
  if (!isImageReference(spec.Image))
    throw invalidArgumentStatus(`ContainerSpec: ${goQuote(spec.Image)} is not a valid repository/tag`);
  const targets = new Set<string>();
  for (const { Target = '' } of spec.Mounts ?? []) {
    if (targets.has(Target)) throw invalidArgumentStatus(`ContainerSpec: duplicate mount point: ${Target}`);
    targets.add(Target);
  }
  validateHealthcheck(spec.Healthcheck);
}

function validateHealthcheck(health: HealthConfig | undefined): void {
  if (!health) return;
  for (const field of ['Interval', 'Timeout', 'StartPeriod', 'StartInterval'] as const) {
    const duration = health[field] ?? 0;
    if (duration !== 0 && duration < 1_000_000) {
      throw invalidArgumentStatus(`ContainerSpec: ${field} in HealthConfig cannot be less than 1ms`);
    }
  }
  if ((health.Retries ?? 0) < 0)
    throw invalidArgumentStatus('ContainerSpec: Retries in HealthConfig cannot be negative');
}
