import { expect, it } from 'vitest';
import { findCommonVolumes } from './common-volumes';

it.each([
  ['files', ['acme/web', 'acme/worker'], true],
  ['files', ['postgres:17', 'acme/backup'], true],
  ['files', ['postgres:17', 'postgres:17'], false],
  ['files', ['acme/web'], false],
  ['files-{{.Service.Name}}', ['acme/web', 'acme/worker'], false],
  ['', ['acme/web', 'acme/worker'], false],
])('the volume "%s" of %j has to be on one node: %s', (Source, images, isCommon) => {
  const mount = { Type: 'volume', Source, Target: '/var/lib/postgresql/data' } as const;
  const uses = images.map((Image, index) => ({ service: `s${index}`, mount, container: { Image, Mounts: [mount] } }));

  expect(findCommonVolumes(uses)).toEqual(isCommon ? [[Source, uses]] : []);
});
