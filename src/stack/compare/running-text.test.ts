import { expect, it } from 'vitest';
import { loadStack } from '../compose/load';
import { wantedSpec } from '../convert/wanted-spec';
import { compareStack } from './compare-stack';
import { runningText } from './running-text';

const load = (text: string) =>
  loadStack({ files: [{ name: 'shop.yml', text }], folder: '/shop', env: { TAG: '1.27' } });

const file = `# The shop.
services:
  web: # in front
    image: nginx:$TAG
    ports:
      - "80:80"
    deploy:
      replicas: 3 # enough
  db:
    image: redis
  new: {image: alpine}
`;
const changed = `services:
  web: {image: "nginx:1.28", ports: ["81:80"], deploy: {replicas: 5, labels: {a: "b: c"}}}
  db: {image: redis, environment: {A: "1"}}
  old: {image: busybox, command: ["a", "$$b"]}
`;

it("runningText writes the swarm's current values into a stack file, and keeps comments and layout", () => {
  const { config } = load(changed);
  const when = '2000-01-01T00:00:00Z';
  const services = Object.keys(config.services).map((name) => ({
    ID: name,
    Version: { Index: 1 },
    CreatedAt: when,
    UpdatedAt: when,
    Spec: wantedSpec(name, config, 'shop'),
    Endpoint: {},
  }));
  const text = runningText({ services }, load(file), 'shop');
  expect(text).toBe(`# The shop.
services:
  web: # in front
    image: nginx:1.28
    ports:
      - target: 80
        published: 81
    deploy:
      replicas: 5 # enough
      labels:
        a: 'b: c'
  db:
    image: redis
    environment:
      A: "1"
  old:
    command:
      - a
      - $$b
    image: busybox
`);
  expect(compareStack({ services }, load(text).config, 'shop')).toEqual([]);
});
