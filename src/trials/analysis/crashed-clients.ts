// Tries the names that crashing services use, because a broken connection is often why they crash.
import type { Service } from '../../api';
import type { Declared } from '../connections/collect';
import type { TriedConnection } from '../connections/connection';
import { CopyView } from '../connections/copy-view';
import { failedContainer } from '../connections/crashes';
import { textFilesOf } from '../connections/files';
import { hasInventedHost, withoutInventedFailure } from '../connections/invented';
import { mentionsInFile } from '../connections/mentions';
import { noTaskOutcome } from '../connections/outcomes';
import { isFileProxy } from '../connections/roles';
import { tryConnection } from '../connections/try';
import { withOutcome } from '../connections/try-all';
import { tryDespiteCrashes } from '../connections/try-on-copy';
import type { TrialCluster } from '../copy/trial-cluster';
import type { StackInput } from '../plan/inputs';
import { inventionsOf } from '../plan/inventions/inventions';

/** `owners` has the stack of each service. Only a failure counts: a service that doesn't run has no working connection. */
export async function connectionsOfCrashed(
  trial: TrialCluster,
  owners: ReadonlyMap<string, StackInput>,
): Promise<TriedConnection[]> {
  const copy = new CopyView(trial);
  const crashed = copy.names.services.filter(
    (service) =>
      owners.has(service.Spec.Name) && copy.tasksOf(service.Spec.Name).length === 0 && failedContainer(trial, service),
  );
  if (crashed.length === 0) return [];

  // The plain servers that replace the crashing ones have no files.
  const inFiles = crashed.flatMap((service) => connectionsInFiles(copy, service));
  const clients = new Set(crashed.map(({ Spec }) => Spec.Name));
  const tried = (await tryDespiteCrashes(trial, crashed, clients)).filter(
    ({ kind, service }) => clients.has(service) && (kind === 'reference' || kind === 'upstream'),
  );

  const revived = new CopyView(trial);
  const others = inFiles
    .filter(({ service, host }) => !tried.some((known) => known.service === service && known.host === host))
    .map((connection) => withOutcome(connection, tryConnection(revived, connection)));

  const examplesOf = (service: string) =>
    inventionsOf(service, {}, owners.get(service) ?? {}).filter((invention) => invention.kind === 'value');
  const real = [...tried, ...others].filter((connection) => !hasInventedHost(connection, examplesOf));
  return real.map((connection) =>
    connection.result === 'fails'
      ? withoutInventedFailure(connection, examplesOf)
      : { ...connection, ...noTaskOutcome(connection.service), isPartial: undefined },
  );
}

function connectionsInFiles({ trial, names }: CopyView, service: Service): Declared[] {
  const container = failedContainer(trial, service);
  const isOther = (host: string) => names.meant(service, host).some((owner) => owner !== service);
  const mentions = container ? textFilesOf(container).flatMap((file) => mentionsInFile(file, isOther)) : [];

  return mentions.map(({ declaredIn, host, port, isDoubtful }) => ({
    kind: 'reference',
    service: service.Spec.Name,
    declaredIn,
    host,
    port,
    // In a proxy's files, a name may stand for a group of servers.
    detail: { isDoubtful: isDoubtful || isFileProxy(service) },
  }));
}
