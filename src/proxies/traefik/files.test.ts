import { expect, it } from 'vitest';
import type { Process } from '../../simulation/unix';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { settingsFile, syntaxErrorIn } from './files';

const toml = `defaultEntryPoints = [
  "http", # plain
  "https",
]
[api]
[entryPoints.web]
  address = ":80"
  http = { tls = true }
[[tls.certificates]]
  certFile = '/a.pem'
`;

it.each([toml, `\ufeff${toml.replaceAll('\n', '\r\n')}`])(
  "Traefik's TOML configuration is parsed into flag-style dotted names (case %#)",
  (text) => {
    const fs: Process['fs'] = new FileSystem();
    fs.write('/traefik.toml', text);
    expect(Object.fromEntries(settingsFile({ fs } as Process, undefined)!)).toEqual({
      defaultEntryPoints: 'http,https',
      api: 'true',
      'entryPoints.web.address': ':80',
      'entryPoints.web.http.tls': 'true',
      'tls.certificates.0.certFile': '/a.pem',
    });
  },
);

// Traefik 3.6 was started with each of these texts.
it.each([
  ['log:\n\tlevel: INFO\n', true],
  ['log: {}\nlog: {}\n', true],
  ['log:\n  level: ERROR\n   format: json\n', true],
  ['log:\n  level: "ERROR\n', true],
  ['log: {\nlevel: ERROR\n}\n', false],
  ['log: {\n\tlevel: ERROR\n}\n', false],
  ['log:\n  level: "ERROR"#x\n', false],
  ['log: {}\n---\nx: 1\n', false],
])('Traefik refuses the file %j: %s', (text, isRefused) => {
  const fs: Process['fs'] = new FileSystem();
  fs.write('/traefik.yml', text);
  expect(syntaxErrorIn({ fs } as Process, '/traefik.yml') !== undefined).toBe(isRefused);
});
