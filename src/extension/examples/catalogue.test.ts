import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { loadStack } from '../../stack';
import { examples } from './catalogue';

const folder = path.resolve(import.meta.dirname, '../../../examples');

it("each example's steps name services of its stack file, and no two examples publish the same port", () => {
  const ports = examples.flatMap(({ file, scale, update }) => {
    const text = fs.readFileSync(path.join(folder, file), 'utf8');
    // The file must not mention its name or Deploy: the editor renames it and deploys it at once.
    expect(text).not.toMatch(/\.ya?ml\b|Press Deploy/);
    const { services } = loadStack({ files: [{ name: file, text }], folder, env: {} }).config;
    expect(Object.keys(services)).toEqual(expect.arrayContaining([scale.service, update.service]));
    expect(services[scale.service]?.deploy?.replicas ?? 1).toBeLessThan(scale.replicas);
    expect(services[update.service]?.image).not.toBe(update.image);
    return Object.values(services).flatMap((service) => (service.ports ?? []).map(({ published }) => published));
  });
  expect(new Set(ports).size).toBe(ports.length);
});
