// Backs up and restores a swarm's objects. A manager writes its raft log when it stops, so a copy of its folder
// restores them.
import { sha256 } from '@noble/hashes/sha2.js';
import type { ConfigSpec, NetworkSpec, SecretSpec, ServiceSpec } from '../../../api';
import { second } from '../../runtime';
import { fromBase64, toBase64 } from '../../runtime/base64';
import type { StoredNode } from '../../swarm/objects';
import { StatusError } from '../../swarm/status-error';
import type { NodeEngine } from '../machines/node-engine';
import type { Swarm } from './swarm';

interface SavedObject<Spec> {
  readonly ID: string;
  readonly Spec: Spec;
}

interface Backup {
  /** The ID of the manager that wrote the backup. */
  readonly own: string;
  readonly node: readonly Pick<StoredNode, 'Description' | 'ID' | 'Spec' | 'Status'>[];
  readonly network: readonly SavedObject<NetworkSpec>[];
  readonly secret: readonly SavedObject<SecretSpec>[];
  readonly config: readonly SavedObject<ConfigSpec>[];
  readonly service: readonly SavedObject<ServiceSpec>[];
}

const kinds = ['network', 'secret', 'config', 'service'] as const;

const checksumOf = (text: string): string => toBase64(sha256(new TextEncoder().encode(text)));

/** Returns the text of a manager's raft log: a checksum, then the swarm's objects. */
export function serializeRaftLog({ store }: Swarm, own: string): string {
  const specs = <Spec>(objects: Iterable<SavedObject<Spec>>) => [...objects].map(({ ID, Spec }) => ({ ID, Spec }));
  const backup: Backup = {
    own,
    node: [...store.all('node')].map(({ ID, Spec, Description, Status }) => ({ ID, Spec, Description, Status })),
    network: specs([...store.all('network')].filter(({ Spec }) => !Spec.Ingress)),
    secret: specs(store.all('secret')),
    config: specs(store.all('config')),
    service: specs(store.all('service')),
  };
  const text = toBase64(new TextEncoder().encode(JSON.stringify(backup)));
  return `${checksumOf(text)}\n${text}\n`;
}

/** Parses a raft log. Returns undefined if the log is damaged or was not written by a manager. */
function parseRaftLog(log: string): Backup | undefined {
  const [sum, text = ''] = log.split('\n');
  if (sum !== checksumOf(text)) return undefined;
  try {
    const backup = JSON.parse(new TextDecoder().decode(fromBase64(text))) as Backup;
    const isWhole =
      kinds.every((kind) =>
        backup[kind].every(({ ID, Spec }) => typeof ID === 'string' && typeof Spec.Name === 'string'),
      ) &&
      backup.node.every(({ ID, Spec, Description, Status }) => typeof ID === 'string' && Spec && Description && Status);
    return isWhole ? backup : undefined;
  } catch {
    return undefined;
  }
}

/** Loads the objects of a raft log that the user has restored, if the node is its swarm's only manager. */
export function restoreBackup(engine: NodeEngine): void {
  const { membership, daemon, cluster, locked } = engine;
  if (!membership || locked || daemon.disk.raftLog === '') return;
  const { swarm, nodeID } = membership;
  if (swarm.raft.leader !== nodeID || swarm.raft.members.length > 1) return;
  const backup = parseRaftLog(daemon.disk.raftLog);
  daemon.disk.keepRaftLog('');
  if (!backup) return;
  restoreNodes(swarm, backup, nodeID);
  const later = restoreObjects(swarm, backup);
  // Networks are removed later, because tasks must leave them first.
  cluster.sim.after(second, () => {
    for (const id of later) attempt(() => swarm.control.removeNetwork(id));
  });
}

/** Runs `work` and ignores a refusal by the swarm, such as a name conflict with a different object. */
function attempt(work: () => unknown): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
  }
}

/**
 * Restores the nodes' labels and availability from a backup. In a newly created swarm, the backup's other nodes are
 * added as workers that are down.
 */
function restoreNodes({ store }: Swarm, { node: nodes, own }: Backup, nodeID: string): void {
  const isNew = !store.get('node', own);
  store.update((tx) => {
    for (const saved of nodes) {
      const node = store.get('node', saved.ID === own && isNew ? nodeID : saved.ID);
      const Role = node?.Spec.Role ?? 'worker';
      const Spec = { ...saved.Spec, Role };
      if (node) tx.update('node', { ...node, Spec });
      else if (isNew) tx.create('node', { ...saved, Spec, Role, Status: { ...saved.Status, State: 'down' } });
    }
  });
}

/**
 * Creates missing or changed objects with their saved IDs, and removes the rest. Returns the networks that are still to
 * be removed.
 */
function restoreObjects({ store, control }: Swarm, backup: Backup): readonly string[] {
  /** Maps the backup's IDs to the current IDs. */
  const ids = new Map<string, string>();
  const textOf = (spec: object): string => JSON.stringify(spec).replace(/\b[a-z\d]{25}\b/g, (id) => ids.get(id) ?? id);
  for (const kind of kinds)
    for (const { ID, Spec } of backup[kind]) {
      const found = store.named(kind, Spec.Name);
      if (found && (kind === 'network' || JSON.stringify(found.Spec) === textOf(Spec))) ids.set(ID, found.ID);
    }
  const kept = new Set(ids.values());
  const others = (kind: (typeof kinds)[number]) =>
    [...store.all(kind)].map(({ ID }) => ID).filter((id) => !kept.has(id));
  for (const id of others('service')) control.removeService(id);
  for (const id of others('secret')) attempt(() => control.removeSecret(id));
  for (const id of others('config')) attempt(() => control.removeConfig(id));
  const networks = others('network').filter((id) => !store.get('network', id)?.Spec.Ingress);
  const make = <Spec extends object>(
    objects: readonly SavedObject<Spec>[],
    create: (spec: Spec, id: string) => unknown,
  ): void => {
    for (const { ID, Spec } of objects) if (!ids.has(ID)) attempt(() => create(JSON.parse(textOf(Spec)) as Spec, ID));
  };
  make(backup.network, (spec, id) => control.createNetwork(spec, true, id));
  make(backup.secret, control.createSecret);
  make(backup.config, control.createConfig);
  // Remove the old tasks of a restored job, which would otherwise count them as its own because they have its service
  // ID.
  const jobs = backup.service.filter(
    ({ ID, Spec }) => !ids.has(ID) && (Spec.Mode?.ReplicatedJob ?? Spec.Mode?.GlobalJob),
  );
  const tasks = jobs.flatMap(({ ID }) => [...store.tasksOfService(ID).keys()]);
  if (tasks.length > 0)
    store.update((tx) => {
      for (const id of tasks) tx.remove('task', id);
    });
  make(backup.service, control.createService);
  return networks;
}
