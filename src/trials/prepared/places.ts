// Finds the lines of the user's files to which a plan's page can link.
import type { Connection } from '../connections/connection';
import type { BrokenConnection } from '../plan/connections';
import type { Plan, PlanOptions } from '../plan/plan';
import { declarationOf } from '../project/declaration';

/** A line of a service's mounted file. `mention` is its path in the container, and `place` its source, as `file:line`. */
export interface MountedLine {
  readonly service: string;
  readonly mention: string;
  readonly place: string;
}

const pathWithLine = /(?<=^|[\s(['"])\/[\w./-]+:\d+/g;

/** Gives each broken connection a place, and finds the mounted lines that connections and failures mention. */
export async function withPlaces(plan: Plan, files: PlanOptions): Promise<Plan> {
  const { connections = [], failures = [] } = plan;
  const placeOf = async (connection: Connection | undefined) => {
    const found = connection && (await declarationOf(connection, files));
    return found && `${found.file}:${found.line}`;
  };

  const failing = connections.filter(({ result }) => result === 'fails');
  const brokenConnections: BrokenConnection[] = [];
  for (const broken of plan.brokenConnections ?? []) {
    const place =
      broken.place ??
      (await placeOf(
        failing.find(({ service, title }) => service === broken.service && broken.message.startsWith(title)),
      ));
    brokenConnections.push({ ...broken, place });
  }

  const texts = [
    ...connections.map(({ service, declaredAt }) => ({ service, text: declaredAt })),
    ...failures.map(({ service, message, evidence }) => ({ service, text: [message, ...evidence].join('\n') })),
  ];
  const mountedLines: MountedLine[] = [];
  for (const { service, text } of texts) {
    for (const mention of new Set(text.match(pathWithLine))) {
      const place = await placeOf({ kind: 'upstream', service, declaredAt: mention, host: '' });
      const isMounted = !files.loaded.sources.some(({ name }) => place?.startsWith(`${name}:`));
      if (place && isMounted) mountedLines.push({ service, mention, place });
    }
  }

  return { ...plan, brokenConnections, mountedLines };
}
