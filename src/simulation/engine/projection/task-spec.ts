import type { ContainerSpec, ResourceRequirements, RestartPolicy, TaskSpec } from '../../../api';
import { compact, compactAll, nonEmptyMap } from './omit';

function containerSpec(spec: ContainerSpec): ContainerSpec {
  return compactAll<ContainerSpec>(
    {
      Image: spec.Image,
      Labels: nonEmptyMap(spec.Labels),
      Command: spec.Command,
      Args: spec.Args,
      Hostname: spec.Hostname,
      Env: spec.Env,
      Dir: spec.Dir,
      User: spec.User,
      Groups: spec.Groups,
      Privileges: spec.Privileges,
      Init: spec.Init,
      StopSignal: spec.StopSignal,
      TTY: spec.TTY,
      OpenStdin: spec.OpenStdin,
      ReadOnly: spec.ReadOnly,
      Mounts: spec.Mounts,
      StopGracePeriod: spec.StopGracePeriod,
      Healthcheck: spec.Healthcheck && compact(spec.Healthcheck),
      Hosts: spec.Hosts,
      DNSConfig: spec.DNSConfig && compact(spec.DNSConfig),
      Secrets: spec.Secrets,
      Configs: spec.Configs,
      Isolation: spec.Isolation || 'default',
      Sysctls: nonEmptyMap(spec.Sysctls),
      CapabilityAdd: spec.CapabilityAdd,
      CapabilityDrop: spec.CapabilityDrop,
      Ulimits: spec.Ulimits,
      OomScoreAdj: spec.OomScoreAdj,
    },
    'Init',
  );
}

function resources({ Limits, Reservations, SwapBytes, MemorySwappiness }: ResourceRequirements): ResourceRequirements {
  return compactAll<ResourceRequirements>(
    {
      Limits: Limits && compact(Limits),
      Reservations: Reservations && compact(Reservations),
      SwapBytes,
      MemorySwappiness,
    },
    'SwapBytes',
    'MemorySwappiness',
  );
}

function restartPolicy({ Condition, Delay, MaxAttempts, Window }: RestartPolicy): RestartPolicy {
  return compactAll<RestartPolicy>(
    { Condition: Condition || 'any', Delay, MaxAttempts: MaxAttempts ?? 0, Window },
    'Delay',
    'MaxAttempts',
    'Window',
  );
}

/**
 * Converts a service's task template or a task's spec to its API form. The caller adds `Runtime` where the engine shows
 * it.
 */
export function taskSpec(spec: TaskSpec): TaskSpec {
  return compactAll<Omit<TaskSpec, 'Runtime'>>(
    {
      ContainerSpec: spec.ContainerSpec && containerSpec(spec.ContainerSpec),
      PluginSpec: spec.PluginSpec,
      NetworkAttachmentSpec: spec.NetworkAttachmentSpec,
      Resources: spec.Resources && resources(spec.Resources),
      RestartPolicy: spec.RestartPolicy && restartPolicy(spec.RestartPolicy),
      Placement: spec.Placement && compact(spec.Placement),
      Networks: spec.Networks?.map((network) => compact({ ...network, DriverOpts: nonEmptyMap(network.DriverOpts) })),
      LogDriver: spec.LogDriver && compact({ ...spec.LogDriver, Options: nonEmptyMap(spec.LogDriver.Options) }),
      ForceUpdate: spec.ForceUpdate ?? 0,
    },
    'ForceUpdate',
  );
}
