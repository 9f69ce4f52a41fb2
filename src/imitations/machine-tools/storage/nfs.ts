// Folders that simulated machines share over NFS or GlusterFS. A machine's engine sees the shares in that machine's
// mount table.

import { hasReadOnlyOption } from '../../../api';
import type { Share } from '../../../formats/mount-table';
import { exportedAs, mountTable, readShares, sharesText } from '../../../formats/mount-table';
import type { Process, Program } from '../../../simulation/unix';
import type { Files } from '../../../simulation/unix/files';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { mount as listMounts } from '../../../simulation/unix/programs/files/mount';
import type { Run } from '../../../simulation/unix/run-command';
import { diskOf, syncLoginFiles } from '../../../terminal/shell/login-disks';
import { machineOf, readConfigRows } from '../../shell-tools/login';
import { ownMachine } from '../../shell-tools/own-machine';
import { hasVolumes, placeOfVolume } from './gluster';

/** Returns the folders in `/etc/exports`, each with its clients. */
const exportsOf = (fs: Files): { readonly path: string; readonly clients: readonly string[] }[] =>
  readConfigRows(fs, '/etc/exports').map(([path, ...clients]) => ({ path: normalizePath(path!), clients }));

const hostOf = (client: string): string => client.replace(/\(.*/, '') || '*';

/**
 * Finds the simulated machine with a name or address, and returns its files. No machine is created for a file server
 * outside the simulation.
 */
function* serverAt(process: Process, host: string): Run<{ address: string; files: Files } | undefined> {
  const machine = yield* machineOf(process, host);
  if (!machine) return undefined;
  yield* syncLoginFiles(process);
  return { address: machine.address, files: (yield* diskOf(process, machine.name)).files };
}

function* setShares(process: Process, shares: readonly Share[]): Run<void> {
  process.fs.write(mountTable, sharesText(shares));
  yield* process.outside!.store(process, process.hostname, {});
  yield* syncLoginFiles(process);
}

function* mountShare(process: Process, device: string, target: string, readOnly: boolean): Run {
  const { fs, stderr } = process;
  const [, host = '', path = ''] = /^([^:]+):(.*)$/.exec(device)!;
  const server = yield* serverAt(process, host);
  if (!server) {
    stderr(
      `# ${device} isn't mounted: ${host} isn't a machine of the simulation, so each machine keeps its own files there\n`,
    );
    return 0;
  }
  const source = exportedAs(path, server.files.read('/etc/exports'))
    .map((one) => normalizePath(one))
    .find((one) => server.files.isFolder(one));
  if (!fs.isFolder(target)) stderr(`mount.nfs: mount point ${target} does not exist\n`);
  else if (source === undefined)
    stderr(`mount.nfs: mounting ${device} failed, reason given by server: No such file or directory\n`);
  else return yield* addShare(process, { device, target, address: server.address, source, readOnly });
  return 32;
}

function* addShare(process: Process, share: Share): Run {
  const others = readShares(process.fs.read(mountTable)).filter((one) => one.target !== share.target);
  yield* setShares(process, [...others, share]);
  return 0;
}

/** Mounts a GlusterFS volume. If several hosts are given, only the first is used. */
function* mountVolume(process: Process, device: string, target: string, readOnly: boolean): Run {
  const [, host = '', path = ''] = /^([^:,]+)[^:]*:(.*)$/.exec(device)!;
  const machine = yield* machineOf(process, host);
  // Only warns if GlusterFS has no volumes, because the script may rely on a volume that its author created earlier.
  if (!machine || !(yield* hasVolumes(process, machine.name))) {
    process.stderr(
      `# ${device} isn't mounted: gluster has made no volume there, so each machine keeps its own files\n`,
    );
    return 0;
  }
  const place = yield* placeOfVolume(process, machine.name, path);
  if (!process.fs.isFolder(target)) process.stderr('ERROR: Mount point does not exist\nPlease specify a mount point\n');
  else if (!place) process.stderr(`Mounting glusterfs on ${target} failed.\n`);
  else return yield* addShare(process, { device, target, ...place, isGluster: true, readOnly });
  return 1;
}

const operandsOf = ({ argv }: Process): string[] =>
  argv.filter(
    (word, at) => at > 0 && !word.startsWith('-') && !/^(?:-[a-z]*[toO]|--types|--options)$/.test(argv[at - 1]!),
  );

/** Returns the options on the `mount` command line, joined with commas. */
const optionsOf = ({ argv }: Process): string =>
  argv
    .map((word, at) =>
      /^(?:-[a-z]*o|--options)$/.test(argv[at - 1] ?? '')
        ? word
        : ({ '-r': 'ro', '--read-only': 'ro', '-w': 'rw' }[word] ?? /^(?:-o|--options=)(.*)/.exec(word)?.[1]),
    )
    .join();

/** Imitates `mount HOST:PATH FOLDER`, also through `/etc/fstab`. Other mounts have no effect. */
export const mount: Program = function* (process) {
  const { argv, fs, cwd } = process;
  const [first, second] = operandsOf(process);
  const isAll = argv.slice(1).some((word) => /^-[a-zA-Z]*a|^--all$/.test(word));
  if (first === undefined && !isAll) return listMounts(process) as number;
  const options = optionsOf(process);
  const place = normalizePath(second ?? first ?? '/', cwd);
  const again = /\bremount\b/.test(options) && readShares(fs.read(mountTable)).find(({ target }) => target === place);
  if (again)
    return yield* addShare(process, {
      ...again,
      readOnly: hasReadOnlyOption(`${again.readOnly ? 'ro' : ''},${options}`),
    });
  const wanted =
    second === undefined
      ? readConfigRows(fs, '/etc/fstab').filter(
          ([, target = '']) => isAll || normalizePath(target) === normalizePath(first!, cwd),
        )
      : [[first!, second]];
  let status = 0;
  for (const [device = '', target = '', type, listed] of wanted) {
    const readOnly = hasReadOnlyOption(`${listed},${options}`);
    // A disk mounted on `/var/lib/docker` may hold the engine's data, so that folder must not look empty.
    if (normalizePath(target, cwd) === '/var/lib/docker' && (yield* ownMachine(process)))
      fs.makeFolder('/var/lib/docker/image');
    const kind = /gluster|ceph|vboxsf/.exec(
      type ?? argv.filter((word) => word !== device && word !== target).join(' '),
    )?.[0];
    if (kind !== 'vboxsf' && !(kind === 'gluster' ? /^[\w.,-]+:./ : /^[\w.-]+:\//).test(device)) continue;
    if (kind === 'ceph' || kind === 'vboxsf')
      process.stderr(`# ${device} isn't mounted: simulated machines share folders by NFS and GlusterFS alone\n`);
    else
      status =
        (yield* (kind ? mountVolume : mountShare)(process, device, normalizePath(target, cwd), readOnly)) || status;
  }
  return status;
};

/** Imitates `umount FOLDER...`, which removes NFS and GlusterFS mounts. */
export const umount: Program = function* (process) {
  const named = operandsOf(process).flatMap((word) => [word, normalizePath(word, process.cwd)]);
  const shares = readShares(process.fs.read(mountTable));
  const kept = shares.filter(({ device, target }) => !named.includes(target) && !named.includes(device));
  if (kept.length < shares.length) yield* setShares(process, kept);
  return 0;
};

/** Imitates `showmount -e [HOST]`, which lists a machine's NFS exports. */
export const showmount: Program = function* (process) {
  const [host = process.hostname] = operandsOf(process);
  const server = yield* serverAt(process, host);
  if (!server) {
    process.stderr('clnt_create: RPC: Unknown host\n');
    return 1;
  }
  const all = exportsOf(server.files);
  const width = Math.max(...all.map(({ path }) => path.length));
  process.stdout(`Export list for ${host}:\n`);
  for (const { path, clients } of all) process.stdout(`${path.padEnd(width)} ${clients.map(hostOf).join(',')}\n`);
  return 0;
};

/** Imitates `exportfs`, which lists the exports. With `-av` or `-rv`, it prints an "exporting" line for each. */
export const exportfs: Program = ({ argv, fs, stdout }) => {
  const flags = argv.filter((word) => word.startsWith('-')).join('');
  for (const { path, clients } of exportsOf(fs))
    for (const client of clients) {
      const options = flags.includes('v') ? client.replace(/^[^(]*/, '') : '';
      if (!/[aru]/.test(flags)) stdout(`${path.padEnd(14)}\t${hostOf(client).replace(/^\*$/, '<world>')}${options}\n`);
      else if (/v/.test(flags) && !/u/.test(flags)) stdout(`exporting ${hostOf(client)}:${path}\n`);
    }
  return 0;
};
