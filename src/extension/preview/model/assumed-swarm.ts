// Makes the assumptions of a plan true on the simulated swarm, so that its services fare there as in the plan.
import type { LabFiles, ServiceSpec } from '../../../api';
import { assumedPathMark, imagesLabel } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { standIn } from '../../../simulation/daemon/agent/stand-in';
import type { Outcome } from '../../../simulation/swarm/precedent';
import type { Files } from '../../../simulation/unix/files';
import type { ComposeConfig, ComposeService } from '../../../stack/compose/types';
import { scopedName } from '../../../stack/convert/namespace';
import { descriptionKey } from '../../../stack/deploy/describe';
import { nonSystemFolders } from '../../../trials/complete/fitting/fitting-cluster';
import type { Rehearsal } from './rehearse';

/** A plan reads neither an empty folder nor hidden files. */
function hasFiles(disk: Files | undefined, path: string): boolean {
  const kind = disk?.stat(path)?.kind;
  return kind === 'file' || (kind === 'folder' && disk?.list(path).some((name) => !name.startsWith('.')) === true);
}

/** Puts the mounted folders that the trial's disk lacks on each node, as folders whose contents and owner are unknown. */
export async function assumeFolders(
  client: EngineClient,
  config: ComposeConfig,
  disk: Files | undefined,
): Promise<void> {
  const paths = nonSystemFolders(config).filter((path) => path.startsWith('/') && !hasFiles(disk, path));
  const nodes = paths.length > 0 ? await client.nodes.list() : [];
  const store = async (files: LabFiles) => {
    for (const { ID, Status } of nodes) if (Status.State === 'ready') await client.lab.storeFiles(ID, files);
  };

  // A bind mount creates its own folder, but the device of a volume has to exist.
  const devices = new Set(Object.values(config.volumes).map(({ driver_opts: options }) => options?.device));
  const folders = paths.filter((path) => devices.has(path)).map((path) => [path, true]);
  await store(Object.fromEntries([...folders, ...paths.map((path) => [assumedPathMark(path), ''])]));
}

/** Creates the services that a plan has added, unless the swarm has them or refuses them. Returns their IDs. */
export async function assumeServices(
  client: EngineClient,
  specs: readonly ServiceSpec[],
  onRefusal: (error: unknown) => void,
): Promise<string[]> {
  const running = new Set((await client.services.list()).map(({ Spec }) => Spec.Name));
  const ids: string[] = [];

  for (const spec of specs.filter(({ Name }) => !running.has(Name))) {
    const created = await client.services.create(spec).catch(onRefusal);
    if (created) ids.push(created.ID);
  }
  return ids;
}

/**
 * Gives a stack's services what a plan knows about their images. It also lets those start that a plan lets start,
 * although their simulation fails.
 */
export function asRehearsed(
  config: ComposeConfig,
  stack: string,
  { standIns, images }: Pick<Rehearsal, 'standIns' | 'images'>,
): ComposeConfig {
  const services = Object.entries(config.services).map(([name, given]) => {
    const known = images.get(given.image ?? '');
    const service = known === undefined ? given : { ...given, labels: { ...given.labels, [imagesLabel]: known } };
    const outcome = standIns.get(scopedName(stack, name));
    return [name, outcome ? asStandIn(service, outcome) : service];
  });
  return { ...config, services: Object.fromEntries(services) };
}

const waivedKeys = { LogConfig: 'logging', Sysctls: 'sysctls', Ulimits: 'ulimits' } as const;
const description = {
  entrypoint: [standIn],
  logs: 'This program is only assumed to run. Its simulation fails for an example value, or for something that isn’t simulated.\n',
  behaviour: { anyPort: true },
};

function asStandIn(service: ComposeService, outcome: Outcome): ComposeService {
  const waived = ('Waived' in outcome && outcome.Waived) || [];
  const starting = { ...service, ...Object.fromEntries(waived.map((setting) => [waivedKeys[setting], undefined])) };
  if (outcome.Kind === 'starts') return starting;

  const healthy = { ...starting, healthcheck: { disable: true } };
  if (outcome.Kind === 'healthy') return healthy;

  return {
    ...healthy,
    entrypoint: undefined,
    user: undefined,
    extras: { ...service.extras, [descriptionKey]: description },
  };
}
