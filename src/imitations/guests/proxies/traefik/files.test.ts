import { expect, it } from 'vitest';
import type { Process } from '../../../../simulation/unix';
import { FileSystem } from '../../../../simulation/unix/files/file-system';
import { settingsFile } from './files';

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
