import { describe, expect, it } from 'vitest';
import { readCluster } from './read-cluster';

describe('parsing a cluster description', () => {
  it('readCluster parses nodes in the short form and as `docker node inspect` prints them', () => {
    const { nodes } = readCluster(
      'nodes:\n  - {name: w, count: 2, labels: [zone=a, ssd], platform: linux/arm64}\n  - plain\n',
    );
    expect(nodes?.map(({ Description }) => Description.Hostname)).toEqual(['w-1', 'w-2', 'plain']);
    expect(nodes?.[0]).toMatchObject({
      Spec: { Role: 'worker', Labels: { zone: 'a', ssd: '' } },
      Description: { Platform: { OS: 'linux', Architecture: 'aarch64' } },
    });
    const printed = JSON.stringify(nodes, null, 4);
    expect(readCluster(`${printed}\r\n${printed}`).nodes).toHaveLength(6);
  });

  it('readCluster labels only the services that belong to a stack', () => {
    const { services } = readCluster('services: [{name: shop_web, stack: shop}, {name: alone}]');

    expect(services?.map(({ Spec }) => Spec.Labels)).toStrictEqual([{ 'com.docker.stack.namespace': 'shop' }, {}]);
  });

  it('readCluster keeps the images of a snapshot, and refuses a damaged one', () => {
    const read = (image: unknown) => readCluster(JSON.stringify({ snapshot: 1, tasks: [], images: [image] })).images;

    expect(read({ name: 'acme/api:1', source: 'manager', config: {} })).toMatchObject([{ name: 'acme/api:1' }]);
    expect(() => read(5)).toThrow('must be the facts of an image');
  });

  it.each([
    ['nodes: [{name: w, count: three}]', 'line 1, column 19: "count" must be a whole number from 1 to 2000'],
    ['nodes:\n  - name: w\n    labels: zone=a', 'line 3, column 5: "labels" must be a mapping such as {zone: a}'],
    ['nodes: [{name: w, platform: arm64}]', '"platform" must be a platform such as linux/arm64'],
    ['nodes: {w: worker}', 'line 1, column 9: "w" must be a mapping'],
    ['nodes: [{name: w, availability: drained}]', '"availability" must be active, pause or drain'],
    ['nodes: [{name: w, memory: lots}]', '"memory" can\'t be read: invalid size'],
    ['nodes: [{name: w, label: {a: b}}]', '"label" is not known here'],
    ['nodes: [{role: worker}]', 'has no name'],
    ['nodes: 1000000000', '"nodes" must be a whole number from 1 to 2000'],
    ['nodes: [{name: a, count: 2000}, b]', 'at most 2000 nodes can be described'],
    ['services: [{name: w, ports: [80:http]}]', 'line 1, column 30: '],
    ['networks: [{name: n, subnet: 10.0.5.0}]', '"subnet" must be a subnet such as 10.0.5.0/24'],
    ['[{"Description": 5}]', '"ID" is missing'],
    ['5', 'a swarm is described by sections'],
  ])('readCluster refuses %j with a message that locates the mistake', (text, message) => {
    expect(() => readCluster(text)).toThrow(message);
  });
});
