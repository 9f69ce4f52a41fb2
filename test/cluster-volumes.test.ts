// Tests cluster volumes (CSI) through the Engine API: creating, publishing, using, unpublishing and deleting them.
import { beforeEach, describe, expect, it } from 'vitest';
import type { Node, SwarmVolume, Task, TaskExplanation } from '../src/api';
import { Lab } from '../src/simulation/engine/testing/lab';

const driver = 'csi-files';
const mountable = { MountVolume: {} };
let lab: Lab;

beforeEach(async () => {
  const csiPlugins = [driver];
  lab = await Lab.create({ nodes: [{}, { csiPlugins }, { csiPlugins }] });
});

async function volume(Name: string, spec: object = {}, Driver = driver): Promise<SwarmVolume> {
  const ClusterVolumeSpec = { AccessMode: mountable, ...spec };
  const made = await lab.must('POST', '/volumes/create', { Name, Driver, ClusterVolumeSpec });
  await lab.run(1);
  return made;
}

const inspect = (name: string): Promise<SwarmVolume> => lab.get(`/volumes/${name}`);

/** Creates a service whose tasks mount a cluster volume, and returns its ID. */
async function user(
  name: string,
  Source: string,
  more: { replicas?: number; readOnly?: boolean } = {},
): Promise<string> {
  const Mounts = [{ Type: 'cluster', Source, Target: '/data', ReadOnly: more.readOnly ?? false }];
  const id = await lab.service(name, { Mounts }, { replicas: more.replicas ?? 1 });
  await lab.run(10);
  return id;
}

const errors = async (service: string) => (await lab.tasks(service)).map(({ Status }) => Status.Err ?? Status.State);
const none = 'no suitable node (cannot fulfill requested CSI volume mounts on 3 nodes)';

describe('the API for cluster volumes', () => {
  it("ORCH-130: create, list and inspect show a cluster volume's spec and the driver's volume info", async () => {
    const spec = { Group: 'g', CapacityRange: { RequiredBytes: 1000, LimitBytes: 2000 } };
    const made = await volume('data', spec);
    expect(made).toMatchObject({ Name: 'data', Driver: driver, Scope: 'global', Mountpoint: '' });
    expect(made.ClusterVolume).not.toHaveProperty('Info');
    const later = await inspect('data');
    expect(later.ClusterVolume).toMatchObject({
      ID: expect.stringMatching(/^[0-9a-z]{25}$/),
      Spec: { ...spec, AccessMode: { Scope: 'single', Sharing: 'none', MountVolume: {} }, Availability: 'active' },
      Info: { CapacityBytes: 1000, VolumeID: expect.any(String) },
    });
    expect(later.ClusterVolume).not.toHaveProperty('PublishStatus');
    await lab.must('POST', '/volumes/create', { Name: 'own' });
    const { Volumes } = await lab.get('/volumes');
    expect(Volumes.map(({ Name }: SwarmVolume) => Name)).toEqual(['own', 'data']);
    expect((await lab.get(`/volumes/${made.ClusterVolume.ID}`)).Name).toBe('data');
    // Workers and older API versions list only the engine's local volumes.
    expect((await lab.get('/volumes', 'swarm-2')).Volumes).toEqual([]);
    expect((await lab.get('/v1.41/volumes')).Volumes).toHaveLength(1);
  });

  it('ORCH-130: a cluster volume with a missing field, an unknown secret or a duplicate name is refused', async () => {
    const refused = async (body: object) => {
      const { status, json } = await lab.ask('POST', '/volumes/create', { Driver: driver, ...body });
      return `${status} ${json.message}`;
    };
    const invalid = '400 rpc error: code = InvalidArgument desc =';
    expect(await refused({ ClusterVolumeSpec: {} })).toBe(`${invalid} meta: name must be provided`);
    expect(await refused({ Name: 'a', ClusterVolumeSpec: {} })).toBe(`${invalid} AccessMode must not be nil`);
    expect(await refused({ Name: 'a', ClusterVolumeSpec: { AccessMode: {} } })).toBe(
      `${invalid} Volume AccessMode must specify either Mount or Block access type`,
    );
    const Secrets = [{ Key: 'k', Secret: 'nosuch' }];
    expect(await refused({ Name: 'a', ClusterVolumeSpec: { AccessMode: mountable, Secrets } })).toBe(
      `${invalid} secret not found: nosuch`,
    );
    await volume('a');
    expect(await refused({ Name: 'A', ClusterVolumeSpec: { AccessMode: mountable } })).toBe(
      '500 rpc error: code = Unknown desc = name conflicts with an existing object',
    );
    expect((await lab.get('/volumes')).Volumes).toHaveLength(1);
    expect((await lab.ask('GET', '/volumes/nosuch')).json.message).toBe('volume nosuch not found');
  });

  it("ORCH-130: a cluster volume's availability is updated only with its current version, and it can be removed", async () => {
    await volume('data');
    const { ID, Version } = (await inspect('data')).ClusterVolume;
    const body = { Spec: { Availability: 'pause' } };
    expect((await lab.ask('PUT', '/volumes/data?version=1', body)).json.message).toBe(
      'rpc error: code = Unknown desc = update out of sequence',
    );
    expect((await lab.ask('PUT', '/volumes/data?version=x', body)).status).toBe(400);
    await lab.must('PUT', `/volumes/${ID}?version=${Version.Index}`, body);
    expect((await inspect('data')).ClusterVolume.Spec.Availability).toBe('pause');
    await lab.must('DELETE', '/volumes/data');
    await lab.run(1);
    expect((await lab.ask('GET', '/volumes/data')).status).toBe(404);
  });

  it('ORCH-130: a cluster volume waits while no node has its driver, and nodes report their CSI drivers', async () => {
    await volume('data', {}, 'nosuch');
    await lab.run(60);
    expect((await inspect('data')).ClusterVolume).not.toHaveProperty('Info');
    const nodes: Node[] = await lab.get('/nodes');
    expect(nodes.map(({ Description }) => Description.CSIInfo?.map(({ PluginName }) => PluginName))).toEqual([
      undefined,
      [driver],
      [driver],
    ]);
    expect(nodes[1]!.Description.Engine!.Plugins).toContainEqual({ Type: 'csinode', Name: driver });
  });
});

describe('tasks with cluster volumes', () => {
  it('SCHED-10, SCHED-26: a task stays pending until its cluster volume exists, and then runs', async () => {
    await user('web', 'data');
    expect(await errors('web')).toEqual([none]);
    await volume('data');
    await lab.run(10);
    const [task] = (await lab.tasks('web')) as [Task];
    expect(task.Status.State).toBe('running');
    const { ClusterVolume } = await inspect('data');
    expect(task.Volumes).toEqual([{ ID: ClusterVolume.ID, Source: 'data', Target: '/data' }]);
    expect(ClusterVolume.PublishStatus).toEqual([{ NodeID: task.NodeID, State: 'published' }]);
  });

  it("ORCH-130: a cluster volume can't be removed while in use, but can once its service is gone", async () => {
    await volume('data');
    const id = await user('web', 'data');
    expect((await lab.ask('DELETE', '/volumes/data')).json.message).toBe(
      'rpc error: code = FailedPrecondition desc = volume is still in use',
    );
    await lab.must('DELETE', `/services/${id}`);
    await lab.run(20);
    expect((await inspect('data')).ClusterVolume).not.toHaveProperty('PublishStatus');
    await lab.must('DELETE', '/volumes/data');
    await lab.run(1);
    expect((await lab.get('/volumes')).Volumes).toEqual([]);
  });

  it("SCHED-26: the scheduler enforces a volume's access mode: one task, one node, one writer or read-only", async () => {
    await volume('alone');
    await user('a', 'alone', { replicas: 2 });
    expect((await errors('a')).sort()).toEqual([none, 'running']);

    await volume('writer', { AccessMode: { ...mountable, Scope: 'multi', Sharing: 'onewriter' } });
    await user('b', 'writer');
    await user('c', 'writer');
    await user('d', 'writer', { readOnly: true, replicas: 2 });
    expect([await errors('b'), await errors('c'), await errors('d')]).toEqual([
      ['running'],
      [none],
      ['running', 'running'],
    ]);

    await volume('library', { AccessMode: { ...mountable, Scope: 'multi', Sharing: 'readonly' } });
    await user('e', 'library');
    await user('f', 'library', { readOnly: true, replicas: 3 });
    expect([await errors('e'), await errors('f')]).toEqual([[none], ['running', 'running', 'running']]);

    await volume('here', { AccessMode: { ...mountable, Scope: 'single', Sharing: 'all' } });
    await user('g', 'here', { replicas: 3 });
    expect(new Set((await lab.tasks('g')).map(({ NodeID }) => NodeID)).size).toBe(1);
  });

  it('SCHED-26: a task waits, with an explanation, until a volume of its group is available', async () => {
    await volume('one', { Group: 'pool', Availability: 'drain' });
    const id = await user('web', 'group:pool');
    const [task] = (await lab.tasks('web')) as [Task];
    expect(task.Status.Err).toBe(none);
    const told: TaskExplanation = await lab.get(`/lab/tasks/${task.ID}/explain`);
    for (const { verdicts } of told.nodes) {
      expect(verdicts.find(({ filter }) => filter === 'Volumes')).toEqual({
        filter: 'Volumes',
        enabled: true,
        passed: false,
        value: 'one has availability drain',
      });
    }
    expect(told.remedies[0]).toContain('make group:pool available to swarm-1: one has availability drain');
    await volume('two', { Group: 'pool' });
    await lab.run(10);
    expect(await errors(id)).toEqual(['running']);
  });
});
