import type { Mount } from '../../../api';
import { csvFields } from '../../../formats/csv';
import { parseGoBool } from '../../../formats/go-numbers';
import { parseSize } from '../../../formats/size';
import { resolvePath } from '../paths';
import { splitOnce } from './lists';

type Options<Key extends keyof Mount> = {
  -readonly [Name in keyof NonNullable<Mount[Key]>]?: NonNullable<Mount[Key]>[Name];
};

interface Growing {
  Type: string;
  Source?: string;
  Target?: string;
  ReadOnly?: boolean;
  Consistency?: string;
  BindOptions?: Options<'BindOptions'> & { ReadOnlyNonRecursive?: boolean; ReadOnlyForceRecursive?: boolean };
  VolumeOptions?: Options<'VolumeOptions'> & {
    Labels: Record<string, string>;
    DriverConfig: { Name?: string; Options?: Record<string, string> };
  };
  ImageOptions?: { Subpath?: string };
  TmpfsOptions?: Options<'TmpfsOptions'>;
}

/** Parses a `--mount` value such as `type=volume,source=data,target=/data`. Throws with Docker's error message. */
export function parseMount(text: string, cwd: string): Mount {
  const mount: Growing = { Type: 'volume' };
  for (const field of csvFields(text)) setField(mount, field, cwd);
  check(mount);
  const { VolumeOptions, ...rest } = mount;
  return (VolumeOptions ? { ...rest, VolumeOptions: inOrder(VolumeOptions) } : rest) as Mount;
}

/** Orders volume options as Go serializes them: by struct field, regardless of the order on the command line. */
function inOrder({ NoCopy, Labels, Subpath, DriverConfig }: NonNullable<Growing['VolumeOptions']>) {
  return {
    ...(NoCopy && { NoCopy }),
    ...(Object.keys(Labels).length > 0 && { Labels }),
    ...(Subpath && { Subpath }),
    DriverConfig,
  };
}

function setField(mount: Growing, field: string, cwd: string): void {
  const [word, value] = splitOnce(field, '=');
  const key = word.toLowerCase();
  const bind = () => (mount.BindOptions ??= {});
  const volume = () => (mount.VolumeOptions ??= { Labels: {}, DriverConfig: {} });
  const tmpfs = () => (mount.TmpfsOptions ??= {});
  if (value === undefined) {
    if (key === 'readonly' || key === 'ro') mount.ReadOnly = true;
    else if (key === 'volume-nocopy') volume().NoCopy = true;
    else if (key === 'bind-nonrecursive') bind().NonRecursive = true;
    else throw new Error(`invalid field '${field}' must be a key=value pair`);
    return;
  }
  const read = <T>(how: (text: string) => T): T => {
    try {
      return how(value);
    } catch {
      throw new Error(`invalid value for ${key}: ${value}`);
    }
  };
  const addTo = (map: Record<string, string>) => {
    const [name, given = ''] = splitOnce(value, '=');
    if (name !== '') map[name] = given;
  };
  switch (key) {
    case 'type':
      mount.Type = value.toLowerCase();
      return;
    case 'source':
    case 'src':
      mount.Source = value.startsWith('.') ? resolvePath(cwd, value) : value;
      return;
    case 'target':
    case 'dst':
    case 'destination':
      mount.Target = value;
      return;
    case 'readonly':
    case 'ro':
      mount.ReadOnly = read(parseGoBool);
      return;
    case 'consistency':
      mount.Consistency = value.toLowerCase();
      return;
    case 'bind-propagation':
      bind().Propagation = value.toLowerCase();
      return;
    case 'bind-nonrecursive':
      bind().NonRecursive = read(parseGoBool);
      return;
    case 'bind-recursive':
      setRecursive(bind(), value);
      return;
    case 'volume-subpath':
      volume().Subpath = value;
      return;
    case 'volume-nocopy':
      volume().NoCopy = read(parseGoBool);
      return;
    case 'volume-label':
      addTo(volume().Labels);
      return;
    case 'volume-driver':
      volume().DriverConfig.Name = value;
      return;
    case 'volume-opt':
      volume().DriverConfig.Options ??= {};
      addTo(volume().DriverConfig.Options!);
      return;
    case 'image-subpath':
      mount.ImageOptions = { Subpath: value };
      return;
    case 'tmpfs-size':
      tmpfs().SizeBytes = read(parseSize);
      return;
    case 'tmpfs-mode':
      if (!/^[0-7]+$/.test(value)) throw new Error(`invalid value for ${key}: ${value}`);
      tmpfs().Mode = Number.parseInt(value, 8);
      return;
    default:
      throw new Error(`unexpected key '${key}' in '${field}'`);
  }
}

function setRecursive(options: NonNullable<Growing['BindOptions']>, value: string): void {
  if (value === 'disabled') options.NonRecursive = true;
  else if (value === 'writable') options.ReadOnlyNonRecursive = true;
  else if (value === 'readonly') options.ReadOnlyForceRecursive = true;
  else if (value !== 'enabled') {
    const choice = '"enabled", "disabled", "writable", or "readonly"';
    throw new Error(`invalid value for bind-recursive: ${value} (must be ${choice})`);
  }
}

function check(mount: Growing): void {
  if (mount.Type === '') throw new Error('type is required');
  if (!mount.Target) throw new Error('target is required');
  const kinds = ['volume', 'image', 'bind', 'tmpfs'] as const;
  for (const kind of kinds) {
    const options = `${kind[0]!.toUpperCase()}${kind.slice(1)}Options` as 'BindOptions';
    if (mount[options] && mount.Type !== kind) {
      throw new Error(`cannot mix '${kind}-*' options with mount type '${mount.Type}'`);
    }
  }
  const bind = mount.BindOptions;
  const needs = (option: string, what: string) =>
    new Error(`option 'bind-recursive=${option}' requires '${what}' to be specified in conjunction`);
  if (bind?.ReadOnlyNonRecursive && !mount.ReadOnly) throw needs('writable', 'readonly');
  if (bind?.ReadOnlyForceRecursive && !mount.ReadOnly) throw needs('readonly', 'readonly');
  if (bind?.ReadOnlyForceRecursive && bind.Propagation !== 'rprivate') {
    throw needs('readonly', 'bind-propagation=rprivate');
  }
}
