import { expect, it } from 'vitest';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { installPackageFiles } from '../../simulation/unix/programs/packages/package-files';
import { MachineDisk, withMachineDisk } from './machine-disk';

it("installing a package on a simulated machine doesn't change real files, even in the user's folders", () => {
  const real = new FileSystem();
  real.write('/etc/nginx/nginx.conf', 'mine');
  real.makeFolder('/var/www');
  const before = real.state();
  const fs = withMachineDisk(real, new MachineDisk(real), (path) => /^\/(?:etc\/nginx|var\/www)/.test(path), {
    changed: new Map(),
    removed: new Set(),
    isSimulated: () => false,
  });
  installPackageFiles({ fs } as never, 'nginx', 'debian', true);
  expect(fs.read('/etc/nginx/nginx.conf')).toContain('worker_processes');
  expect(fs.read('/var/www/html/index.nginx-debian.html')).toContain('Welcome');
  expect(real.state()).toEqual(before);
});
