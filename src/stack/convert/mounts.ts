import type { Mount } from '../../api';
import type { ComposeMount, ComposeVolume } from '../compose/types';
import { scopedName, withStackLabel } from './namespace';

type Volumes = Readonly<Record<string, ComposeVolume>>;
type Option = 'volume' | 'image' | 'bind' | 'tmpfs' | 'cluster';

/** The options that each mount type rejects, in the order in which Docker checks them. */
const refused: Readonly<Record<string, readonly Option[]>> = {
  volume: ['image', 'tmpfs', 'bind', 'cluster'],
  image: ['volume', 'bind', 'tmpfs', 'cluster'],
  bind: ['volume', 'image', 'tmpfs', 'cluster'],
  tmpfs: ['bind', 'volume', 'image', 'cluster'],
  npipe: ['volume', 'image', 'tmpfs'],
  cluster: ['tmpfs', 'bind', 'volume'],
};

/** Converts a Compose mount to an Engine API mount. Throws Docker's errors. */
export function convertMount(mount: ComposeMount, volumes: Volumes, stack: string): Mount {
  const type = mount.type || 'volume';
  const options = refused[type];
  if (!options) throw new Error('volume type must be volume, bind, tmpfs, npipe, or cluster');
  const needsSource = type !== 'volume' && type !== 'tmpfs';
  if (needsSource && !mount.source) throw new Error(`invalid ${type} source, source cannot be empty`);
  if (type === 'tmpfs' && mount.source) throw new Error('invalid tmpfs source, source must be empty');
  const wrong = options.find((option) => mount[option] !== undefined);
  if (wrong) throw new Error(`${wrong === 'image' ? 'images' : wrong} options are incompatible with type ${type}`);
  const result = plainMount(mount, type);
  switch (type) {
    case 'volume':
      return mount.source ? { ...result, ...namedVolume(mount, mount.source, volumes, stack) } : result;
    case 'tmpfs':
      return mount.tmpfs ? { ...result, TmpfsOptions: { SizeBytes: mount.tmpfs.size ?? 0 } } : result;
    case 'cluster':
      return { ...result, ...clusterVolume(mount.source!, volumes, stack) };
    case 'image':
      return result;
    default:
      return mount.bind ? { ...result, BindOptions: { Propagation: mount.bind.propagation ?? '' } } : result;
  }
}

function plainMount(mount: ComposeMount, type: string): Mount {
  return {
    Type: type as Mount['Type'],
    ...(mount.source ? { Source: mount.source } : {}),
    ...(mount.target ? { Target: mount.target } : {}),
    ...(mount.read_only ? { ReadOnly: true } : {}),
    ...(mount.consistency ? { Consistency: mount.consistency } : {}),
  };
}

function declared(name: string, volumes: Volumes): ComposeVolume {
  const volume = volumes[name];
  if (!volume) throw new Error(`undefined volume ${JSON.stringify(name)}`);
  return volume;
}

function namedVolume(mount: ComposeMount, name: string, volumes: Volumes, stack: string): Partial<Mount> {
  const volume = declared(name, volumes);
  const { nocopy, subpath } = mount.volume ?? {};
  const options = { ...(nocopy ? { NoCopy: true } : {}), ...(subpath ? { Subpath: subpath } : {}) };
  const Source = volume.name ?? scopedName(stack, name);
  if (volume.external) return { Source, VolumeOptions: options };
  const driver = { ...(volume.driver ? { Name: volume.driver } : {}), Options: volume.driver_opts };
  return {
    Source,
    VolumeOptions: {
      ...options,
      Labels: withStackLabel(stack, volume.labels),
      ...(volume.driver || volume.driver_opts ? { DriverConfig: driver } : {}),
    },
  };
}

function clusterVolume(source: string, volumes: Volumes, stack: string): Partial<Mount> {
  // A volume group's name gets no stack prefix.
  if (source.startsWith('group:')) return {};
  return { Source: declared(source, volumes).name ?? scopedName(stack, source) };
}
