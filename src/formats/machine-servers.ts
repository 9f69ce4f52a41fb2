import { unitMark } from './paths';

/** Web servers that a machine can run beside its engine. */
export const machineServers = ['haproxy', 'nginx'] as const;
export type MachineServer = (typeof machineServers)[number];

/** The version of each server's Debian package. */
export const serverVersions: Readonly<Record<MachineServer, string>> = { haproxy: '2.6.12', nginx: '1.22.1' };

/** Returns the path of the marker file that exists while the server runs. */
export const serverMark = (name: MachineServer): string => `/run/${name}.running`;

/** A machine's web server, with the settings that it started with. */
export interface StartedServer {
  readonly file: string;
  readonly ports: readonly number[];
  /**
   * The address of each host name or placeholder address in the server's configuration, as resolved when the server
   * started.
   */
  readonly hosts: ReadonlyMap<string, string>;
}

/** Serializes a started server for its marker file. `time` distinguishes one start from the next. */
export const formatStartedServer = ({ file, ports, hosts }: StartedServer, time: number): string =>
  [
    `time ${time}`,
    `file ${file}`,
    ...ports.map((port) => `port ${port}`),
    ...[...hosts].map(([name, address]) => `host ${name} ${address}`),
    '',
  ].join('\n');

export const parseStartedServer = (text = ''): StartedServer => ({
  file: /^file (\/.*)/m.exec(text)?.[1] ?? '',
  ports: [...text.matchAll(/^port (\d+)$/gm)].map(([, port]) => Number(port)),
  hosts: new Map([...text.matchAll(/^host (\S+) ([\d.]+)$/gm)].map(([, name, address]) => [name!, address!])),
});

interface Disk {
  read(path: string): string | undefined;
}

export const serverPorts = (disk: Disk): { readonly name: MachineServer; readonly port: number }[] =>
  machineServers.flatMap((name) => {
    const mark = disk.read(serverMark(name));
    return mark === undefined ? [] : parseStartedServer(mark).ports.map((port) => ({ name, port }));
  });

export const serverAt = (disk: Disk, port: number): MachineServer | undefined =>
  serverPorts(disk).find((server) => server.port === port)?.name;

/**
 * Returns the ports of a machine's NFS and GlusterFS servers that are installed and not stopped. They only accept
 * connections.
 */
export function storagePorts(disk: Disk): { readonly name: string; readonly port: number }[] {
  const runs = (...units: string[]) => units.every((unit) => disk.read(unitMark(unit, 'stopped')) === undefined);
  const hasNfs = disk.read('/etc/exports') && runs('nfs', 'nfs-server', 'nfs-kernel-server');
  const hasGluster = disk.read('/var/lib/systemd/installed/gluster')?.includes('-server') && runs('glusterd');
  return [
    ...(hasNfs ? [{ name: 'nfsd', port: 2_049 }] : []),
    ...(hasGluster ? [{ name: 'glusterd', port: 24_007 }] : []),
  ];
}
