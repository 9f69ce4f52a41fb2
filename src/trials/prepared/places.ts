// Finds the lines of the user's files to which a plan's page can link.
import { filePlacesIn, placeText } from '../../formats/place';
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

  const mentioned = [
    ...connections.map(({ service, declaredIn }) => ({ service, declaredIn })),
    ...failures.flatMap(({ service, message, evidence }) =>
      filePlacesIn([message, ...evidence].join('\n')).map(({ place }) => ({ service, declaredIn: place })),
    ),
  ];
  const mountedLines: MountedLine[] = [];
  for (const { service, declaredIn } of mentioned) {
    const mention = placeText(declaredIn);
    const isListed = mountedLines.some((other) => other.service === service && other.mention === mention);
    if (declaredIn.kind !== 'file' || declaredIn.line === undefined || isListed) continue;

    const place = await placeOf({ kind: 'upstream', service, declaredIn, host: '' });
    const isMounted = !files.loaded.sources.some(({ name }) => place?.startsWith(`${name}:`));
    if (place && isMounted) mountedLines.push({ service, mention, place });
  }

  return { ...plan, brokenConnections, mountedLines };
}
