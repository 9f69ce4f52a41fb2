import type {
  Endpoint,
  EndpointSpec,
  PortConfig,
  Service,
  ServiceMode,
  ServiceSpec,
  ServiceStatus,
  UpdateConfig,
} from '../../../api';
import { memoizeByObject } from '../../runtime/once';
import type { StoredService } from '../../swarm/objects';
import { compact, compactAll } from './omit';
import { taskSpec } from './task-spec';

const specOf = memoizeByObject(projectServiceSpec);
const endpointOf = memoizeByObject(endpoint);

/** Converts a service to its form in `GET /services` (ORCH-3), without the managers' internal fields. */
export function projectService(service: StoredService, status?: ServiceStatus): Service {
  return {
    ID: service.ID,
    Version: service.Version,
    CreatedAt: service.CreatedAt,
    UpdatedAt: service.UpdatedAt,
    Spec: specOf(service.Spec),
    ...(service.PreviousSpec ? { PreviousSpec: specOf(service.PreviousSpec) } : {}),
    Endpoint: endpointOf(service.Endpoint),
    ...(service.UpdateStatus ? { UpdateStatus: compact(service.UpdateStatus) } : {}),
    ...(status ? { ServiceStatus: status } : {}),
    ...(service.JobStatus
      ? { JobStatus: { ...service.JobStatus, JobIteration: compact(service.JobStatus.JobIteration) } }
      : {}),
  };
}

function projectServiceSpec(spec: ServiceSpec): ServiceSpec {
  return compactAll<ServiceSpec>(
    {
      Name: spec.Name,
      Labels: spec.Labels ?? {},
      TaskTemplate: { ...taskSpec(spec.TaskTemplate), Runtime: spec.TaskTemplate.Runtime || 'container' },
      Mode: mode(spec.Mode),
      UpdateConfig: spec.UpdateConfig && updateConfig(spec.UpdateConfig),
      RollbackConfig: spec.RollbackConfig && updateConfig(spec.RollbackConfig),
      Networks: spec.Networks,
      EndpointSpec: spec.EndpointSpec && endpointSpec(spec.EndpointSpec),
    },
    'Name',
  );
}

/** Converts a service's mode to its API form. The default is replicated, with one replica. */
function mode(given: ServiceMode | undefined): ServiceMode {
  if (given?.Global) return { Global: {} };
  if (given?.GlobalJob) return { GlobalJob: {} };
  if (given?.ReplicatedJob) {
    return {
      ReplicatedJob: {
        MaxConcurrent: given.ReplicatedJob.MaxConcurrent ?? 1,
        TotalCompletions: given.ReplicatedJob.TotalCompletions ?? given.ReplicatedJob.MaxConcurrent ?? 1,
      },
    };
  }
  return { Replicated: { Replicas: given?.Replicated?.Replicas ?? 1 } };
}

function updateConfig(config: UpdateConfig): UpdateConfig {
  return compactAll<UpdateConfig>(
    {
      Parallelism: config.Parallelism ?? 0,
      Delay: config.Delay,
      FailureAction: config.FailureAction || 'pause',
      Monitor: config.Monitor,
      MaxFailureRatio: config.MaxFailureRatio ?? 0,
      Order: config.Order || 'stop-first',
    },
    'Parallelism',
    'MaxFailureRatio',
  );
}

function endpointSpec(spec: EndpointSpec): EndpointSpec {
  return compactAll<EndpointSpec>({ Mode: spec.Mode || 'vip', Ports: spec.Ports?.map(projectPort) });
}

export function projectPort(port: PortConfig): PortConfig {
  return compactAll<PortConfig>({
    Name: port.Name,
    Protocol: port.Protocol ?? 'tcp',
    TargetPort: port.TargetPort,
    PublishedPort: port.PublishedPort,
    PublishMode: port.PublishMode ?? 'ingress',
  });
}

/**
 * Converts a service's endpoint to its API form. `Spec` stays empty until the allocator copies it from the service,
 * which happens only if there is something to allocate.
 */
function endpoint(given: Endpoint | undefined): Endpoint {
  return {
    Spec: given?.Spec?.Mode ? endpointSpec(given.Spec) : {},
    ...compact({ Ports: given?.Ports?.map(projectPort), VirtualIPs: given?.VirtualIPs?.map((vip) => compact(vip)) }),
  };
}
