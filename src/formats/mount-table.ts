import { mountAt } from './paths';

/** The file in which a machine lists the folders that it mounts from other machines. */
export const mountTable = '/etc/mtab';

/** A folder of another machine that a machine mounts by NFS or GlusterFS. */
export interface Share {
  /** The source as the user wrote it, `HOST:PATH`. */
  readonly device: string;
  readonly target: string;
  /** The server's address, and the exported folder on the server. */
  readonly address: string;
  readonly source: string;
  readonly isGluster?: boolean;
  readonly readOnly?: boolean;
}

/** The device name of a GlusterFS brick that mirrors another brick. Mount listings omit it. */
export const replicaDevice = 'replica';

export const shareType = ({ isGluster }: Share): string => (isGluster ? 'fuse.glusterfs' : 'nfs4');

export const shareOptions = ({ address, isGluster, readOnly }: Share): string =>
  `${readOnly ? 'ro' : 'rw'},relatime,${isGluster ? 'default_permissions,allow_other' : 'vers=4.2,hard,proto=tcp'},addr=${address}`;

const escaped = (path: string): string => path.replaceAll(' ', '\\040');
const unescaped = (path: string): string => path.replaceAll('\\040', ' ');

export const readShares = (text = ''): Share[] =>
  [...text.matchAll(/^(\S+) (\/\S+) (nfs4|fuse\.glusterfs) (ro,)?\S*addr=([\d.]+),root=(\/\S*)/gm)].map(
    ([, device, target, type, readOnly, address, source]) => ({
      device: device!,
      target: unescaped(target!),
      address: address!,
      source: unescaped(source!),
      ...(type !== 'nfs4' && { isGluster: true }),
      ...(readOnly && { readOnly: true }),
    }),
  );

/** Returns true if the innermost share that contains a path is read-only. */
export const isInReadOnlyShare = (path: string, table = ''): boolean =>
  table.includes(' ro,') && mountAt(readShares(table), path)?.readOnly === true;

export const sharesText = (shares: readonly Share[]): string =>
  shares
    .map(
      (share) =>
        `${share.device} ${escaped(share.target)} ${shareType(share)} ${shareOptions(share)},root=${escaped(share.source)} 0 0\n`,
    )
    .join('');

/**
 * Returns the server folders that a client's path may mean, given `/etc/exports`. NFSv4 paths are relative to the
 * export with `fsid=0`.
 */
export function exportedAs(path: string, exports = ''): string[] {
  const root = /^[ \t]*(\/\S*)[^#\n]*\bfsid=(?:0|root)\b/m.exec(exports)?.[1];
  return root ? [root + path, path] : [path];
}
