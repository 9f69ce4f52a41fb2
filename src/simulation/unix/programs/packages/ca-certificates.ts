import { isGnu } from '../../gnu';
import type { Program } from '../../process';

const own = '/usr/local/share/ca-certificates';

/**
 * `update-ca-certificates` links the certificates that an administrator has added. Debian's version prints how many are
 * new.
 */
export const updateCertificates: Program = (process) => {
  if (!isGnu(process)) return 0;
  const { fs } = process;
  const below = (path: string): string[] =>
    fs.isFolder(path) ? fs.list(path).flatMap((name) => below(`${path}/${name}`)) : [path];
  const linkOf = (path: string) => path.replace(/.*\/(.*)crt$/, '/etc/ssl/certs/$1pem');
  const added = below(own).filter((path) => path.endsWith('.crt') && fs.readLink(linkOf(path)) === undefined);
  for (const path of added) fs.link(linkOf(path), path);
  process.stdout(
    `Updating certificates in /etc/ssl/certs...\n${added.length} added, 0 removed; done.\n` +
      'Running hooks in /etc/ca-certificates/update.d...\ndone.\n',
  );
  return 0;
};
