import type { ServiceSpec } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isJob } from '../../observation/observation';
import type { TrialService } from '../../stack/change/changed-service';
import type { ValueSource } from '../../stack/change/value-sources';
import type { ServiceChange } from '../../stack/compare/compare-stack';
import type { ObjectChange } from './changes';
import type { PlannedConnections } from './plan';

export interface ServicePlan {
  readonly service: string;
  /**
   * `update` keeps the service's tasks, and `replace` replaces them. `leave` marks a service that is missing from the
   * files but stays without `--prune`.
   */
  readonly change: 'none' | 'update' | 'replace' | 'create' | 'remove' | 'leave';
  /** The changed fields, in stack file notation. */
  readonly fields: ServiceChange['fields'];
  /** A reason for replacing tasks that the files don't show. */
  readonly reason?: string;
  /** The variables in the changed fields. */
  readonly sources?: readonly ValueSource[];
  /** True if no change is known, but a snapshot hides one of its values. */
  readonly isUnknown?: boolean;
}

/** A service's change as the files or the requests ask for it. Only the trial shows whether it replaces tasks. */
export type RequestedChange = Pick<ServicePlan, 'change' | 'fields'>;

export interface MadeChange {
  readonly refusal?: string;
  /** The changes that were asked for, by service name. */
  readonly requested?: ReadonlyMap<string, RequestedChange>;
  /** The specs that the original swarm would get, by name. If absent, they are the specs that the copy got. */
  readonly sent?: ReadonlyMap<string, ServiceSpec>;
  /** Reasons for replacing tasks that the changed fields don't show, by service name. */
  readonly reasons?: ReadonlyMap<string, Message>;
  /** The services that the user rolls back. Their rollback is no failure. */
  readonly rolledBack?: readonly string[];
}

export interface TriedPart extends MadeChange {
  readonly reachable: ReadonlySet<string>;
  readonly judged: ReadonlySet<string>;
  readonly objects: readonly ObjectChange[];
  readonly connections: PlannedConnections | undefined;
}

/** Returns a plan for each judged service. After a refusal, only the services that did change are listed. */
export function servicePlans(
  { judged, requested, reasons, refusal, objects }: TriedPart,
  tried: readonly TrialService[],
  words: (message: Message) => string,
): ServicePlan[] {
  const replaced = new Map(tried.filter(({ isReplaced }) => isReplaced).map(({ name, after }) => [name, after]));
  const written = new Map(objects.filter(({ kind }) => kind === 'service').map(({ name, change }) => [name, change]));
  const names = [...judged].filter((name) => refusal === undefined || written.has(name));

  return names.map((service) => {
    const { change = written.get(service) ?? 'none', fields = [] } = requested?.get(service) ?? {};
    const after = replaced.get(service);
    if (!after) return { service, change, fields };

    const reason = reasons?.get(service) ?? (isJob(after) && say('a job runs again with each update'));
    return { service, change: 'replace', fields, ...(reason && { reason: words(reason) }) };
  });
}
