import fs from 'node:fs';
import os from 'node:os';
import { defaultProfile, profileNames } from '../api';
import { decodeStrictText } from '../formats/text';
import type { ClusterConfig, RegistryMode } from '../simulation/engine/config';
import { defaultConfig, registryModes } from '../simulation/engine/config';
import { parseResolverAddress } from '../simulation/engine/dns/resolvers';
import type { ListenAddress } from '../simulation/engine/listeners/hosts';
import { parseListenAddress } from '../simulation/engine/listeners/hosts';
import { eras } from '../simulation/network';
import { formatChoices, oneOf, readArguments, readProfile, wholeNumber } from './arguments';
import { fileErrorText, UsageError } from './usage';
import { checkWritable } from './write-files';

export const serveUsage = `Usage: swarmscope serve [OPTIONS]

Run a simulated swarm behind Docker's own API

Options:
      --host ADDRESS      unix:///path/docker.sock or tcp://127.0.0.1:PORT; the first is for swarm-1, the next for swarm-2
      --nodes N           Number of nodes (default 3)
      --managers N        Number of managers among them (default 1)
      --no-init           Start the nodes without a swarm
      --seed N            Seed for random numbers (default 1)
      --speed N|max       Cluster seconds per second (default 1)
                          (docker calculates ages with the clock of this machine, so they are wrong at other speeds)
      --profile P         Version of the simulated engine: ${formatChoices(profileNames)} (default ${defaultProfile})
      --era ERA           How containers find each other: 1.9 (hosts files), 1.10 (embedded DNS and an
                          external key-value store) or 1.12 (swarm mode, the default)
      --images FILE       Additions to the image catalogue (YAML)
      --registry MODE     any, strict or offline (default any)
      --dns-port 127.0.0.1:PORT
                          Address where programs on this machine can query a container's resolver, by UDP and TCP
      --dns-from CONTAINER
                          The container, task or service (its first task) for --dns-port; it may start later
      --files DIR         Folder to share with swarm-1, for bind mounts (default: the current folder)
      --write-files       Let containers create, change and delete your real files below bind mounts of that folder.
                          Without it, their changes stay in the simulation
      --journal FILE      Save the cluster in this file, and restore it from there
      --undo              Open the saved cluster as it was before its last change, or without the
                          request at which it last failed to open
      --sync              Write each journal line to disk before answering its request
      --log-level LEVEL   error, info or debug, which shows each request (default info)
`;

/** `error` logs only failures, and `debug` also logs each request. */
type LogLevel = 'error' | 'info' | 'debug';

export interface ServeOptions {
  readonly hosts: readonly ListenAddress[];
  readonly config: Partial<ClusterConfig>;
  /**
   * The `config` fields that the user set, each with its command-line option. A cluster restored from a journal may
   * have other values.
   */
  readonly asked: ReadonlyMap<keyof ClusterConfig, string>;
  /** The container whose DNS resolver is exposed at startup, and the address to listen on. */
  readonly dns?: { readonly address: string; readonly container: string };
  readonly speed?: number;
  readonly journal?: string;
  /** True to open the saved cluster as it was before its last change. */
  readonly undo: boolean;
  /** The local folder that is shared with swarm-1. */
  readonly files: string;
  /** True if containers' writes below the shared folder change the real files. */
  readonly writesFiles: boolean;
  readonly sync: boolean;
  readonly log: LogLevel;
}

const options = {
  host: { type: 'string', multiple: true },
  nodes: { type: 'string' },
  managers: { type: 'string' },
  'no-init': { type: 'boolean' },
  seed: { type: 'string' },
  speed: { type: 'string' },
  era: { type: 'string' },
  profile: { type: 'string' },
  images: { type: 'string' },
  registry: { type: 'string' },
  'dns-port': { type: 'string' },
  'dns-from': { type: 'string' },
  journal: { type: 'string' },
  undo: { type: 'boolean' },
  files: { type: 'string' },
  'write-files': { type: 'boolean' },
  sync: { type: 'boolean' },
  'log-level': { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

/** The options that apply only to a new cluster, by config field. */
const creationOptions = {
  nodes: 'nodes',
  managers: 'managers',
  init: 'no-init',
  seed: 'seed',
  profile: 'profile',
  era: 'era',
} as const;

/** Parses the options of `serve`. Returns undefined for `--help`, and throws UsageError. */
export function readServeOptions(args: readonly string[]): ServeOptions | undefined {
  const { values } = readArguments(args, options, false);
  if (values.help) return undefined;
  const nodes = values.nodes === undefined ? 3 : wholeNumber(values.nodes, '--nodes', 1, 2_000);
  const managers = values.managers === undefined ? 1 : wholeNumber(values.managers, '--managers', 1, nodes);
  const hosts = (values.host ?? []).map(readHost);
  if (hosts.length > nodes)
    throw new UsageError(`there are more --host addresses (${hosts.length}) than nodes (${nodes})`);
  if (values.undo && values.journal === undefined) throw new UsageError('--undo needs --journal FILE');
  const files = values.files ?? process.cwd();
  if (values['write-files']) checkWritable(files);
  const profile = readProfile(values.profile ?? defaultConfig.profile);
  return {
    hosts,
    config: {
      nodes,
      managers,
      profile,
      init: !values['no-init'],
      seed: values.seed === undefined ? defaultConfig.seed : wholeNumber(values.seed, '--seed', 0, 2 ** 31 - 1),
      registry: readRegistry(values.registry),
      kernelVersion: os.release(),
      ...(values.era === undefined ? {} : { era: oneOf(values.era, '--era', eras) }),
      ...(values.images === undefined ? {} : { images: readImages(values.images) }),
    },
    asked: new Map(
      Object.entries(creationOptions).flatMap(([field, option]) =>
        values[option] === undefined ? [] : [[field as keyof typeof creationOptions, `--${option}`] as const],
      ),
    ),
    ...readDns(values['dns-port'], values['dns-from']),
    ...(values.speed === undefined ? {} : { speed: readSpeed(values.speed) }),
    files,
    writesFiles: values['write-files'] ?? false,
    ...(values.journal === undefined ? {} : { journal: values.journal }),
    undo: values.undo ?? false,
    sync: values.sync ?? false,
    log: oneOf(values['log-level'] ?? 'info', '--log-level', ['error', 'info', 'debug']),
  };
}

/** Parses `--dns-port` and `--dns-from`. A bare port means 127.0.0.1. */
function readDns(place: string | undefined, container: string | undefined): Pick<ServeOptions, 'dns'> {
  if (place === undefined && container === undefined) return {};
  if (place === undefined || container === undefined) throw new UsageError('--dns-port and --dns-from go together');
  const address = /^\d+$/.test(place) ? `127.0.0.1:${place}` : place;
  try {
    parseResolverAddress(address);
  } catch (error) {
    throw new UsageError(`--dns-port ${(error as Error).message}`);
  }
  return { dns: { address, container } };
}

function readHost(text: string): ListenAddress {
  try {
    return parseListenAddress(text);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

function readRegistry(text = 'any'): RegistryMode {
  return oneOf(text, '--registry', registryModes);
}

function readSpeed(text: string): number {
  if (text === 'max') return 0;
  const speed = Number(text);
  if (Number.isFinite(speed) && speed > 0) return speed;
  throw new UsageError(`--speed must be a positive number or max, not '${text}'`);
}

function readImages(file: string): string {
  try {
    return decodeStrictText(fs.readFileSync(file));
  } catch (error) {
    throw new UsageError(`--images: ${fileErrorText(file, error)}`);
  }
}
