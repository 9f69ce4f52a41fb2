// The record of a release: a Docker config with the whole state of a stack. It is stored data: docs/deploy.md has the format.
import { pick } from 'es-toolkit/object';
import { gunzipSync, gzipSync, strFromU8, strToU8 } from 'fflate';
import * as z from 'zod/mini';
import type { ConfigSpec, ServiceSpec } from '../../api';
import { attempt } from '../../api/errors';
import { fromBase64, toBase64 } from '../../simulation/runtime/base64';
import { memoizeByObject } from '../../simulation/runtime/once';
import { stackLabel } from '../convert/namespace';
import type { ReleaseFacts } from './facts';
import { decodeFacts, encodeFacts } from './facts';
import { isReleaseRecord, recordName, releaseLabel } from './labels';

export const recordVersion = 2;

/** In bytes. Older engines refuse a larger config. */
const maxPackedSize = 500 * 1_024 - 1;
const maxUnpackedSize = 64 * 2 ** 20;

const specShape = z.looseObject({ Name: z.string(), TaskTemplate: z.looseObject({}) });
export const serviceSpec = z.custom<ServiceSpec>((value) => specShape.safeParse(value).success);

const createdObject = z.object({
  kind: z.enum(['networks', 'secrets', 'configs']),
  name: z.string(),
  /** The number of the release that has created it. */
  release: z.int(),
  /** The name that the stack file gives it, if this is a later version of its contents. */
  versionOf: z.optional(z.string()),
});
export type CreatedObject = z.output<typeof createdObject>;

const commit = z.object({
  hash: z.string(),
  hasEdits: z.boolean(),
  ancestors: z.array(z.string()),
  /** The time of the commit, in seconds since 1970. */
  time: z.optional(z.int()),
  /** True if the checkout lacked a part of its history, so that `ancestors` is incomplete. */
  isShallow: z.optional(z.boolean()),
});

/** `open` means that a look couldn't tell, as while a service starts. */
const health = z.enum(['well', 'open', 'sick']);
export type Health = z.output<typeof health>;

const contents = z.object({
  version: z.literal([1, recordVersion]),
  stack: z.string(),
  number: z.int().check(z.positive()),
  /** The start of the release, on the engine's clock. */
  time: z.string(),
  /** The user and the machine. A state that another tool has made has none. */
  sender: z.optional(z.string()),
  commit: z.optional(commit),
  /** The number of the release that a rollback returns to. It is 0 for the time before the first one. */
  restores: z.optional(z.int()),
  /** The specs of all services of the stack, with names in place of IDs. */
  services: z.array(serviceSpec),
  /** The services that the stack had right before this release, and how its run found each. */
  before: z.optional(z.record(z.string(), health)),
  /** The variables that were not set, so that the files' defaults applied. */
  defaulted: z.array(z.string()),
  /** The image that each service without a digest ran on the manager right before this release. */
  earlierBuilds: z.record(z.string(), z.string()),
  /** True if the release sent the user's registry logins. The logins themselves are never recorded. */
  sendsLogins: z.boolean(),
  /** The networks, secrets and configs that this release or an earlier one has created. */
  created: z.array(createdObject),
  /** The variables of the files that had a value. Format 1 lacks them. */
  given: z.optional(z.array(z.string())),
  /** The services in whose specs `(hidden)` stands for a value that a secret has now. */
  withheld: z.optional(z.array(z.string())),
  /** Format 1 has a hash of each secret here. It is read only so that the record can be written again without it. */
  secrets: z.optional(z.record(z.string(), z.string())),
});

export type RecordContents = Omit<z.output<typeof contents>, 'version'>;
const contentKeys = Object.keys(contents.shape) as (keyof RecordContents)[];
export type Commit = NonNullable<RecordContents['commit']>;

export interface ReleaseRecord extends RecordContents, ReleaseFacts {}

/** Returns the labels of a record. Unlike its contents, they can change. */
export const recordLabels = (record: ReleaseRecord, isBeingSent = false) => ({
  [stackLabel]: record.stack,
  [releaseLabel]: String(record.number),
  ...encodeFacts(record, isBeingSent),
});

/** Throws if the record is too large for a config. */
export function encodeRecord(record: ReleaseRecord): ConfigSpec {
  const own = pick(record, contentKeys);
  const packed = gzipSync(strToU8(JSON.stringify({ version: recordVersion, ...own })), { mtime: 0 });
  if (packed.length > maxPackedSize)
    throw new Error(
      `the specs of ${record.stack} take ${Math.ceil(packed.length / 1_024)} KB even when compressed, and a record holds 500 KB. Split the stack, or move long values into configs`,
    );

  return { Name: recordName(record.stack, record.number), Labels: recordLabels(record), Data: toBase64(packed) };
}

function unpack(data: string): unknown {
  const packed = fromBase64(data);
  // The last four bytes of a gzip file give its unpacked size.
  const size = new DataView(packed.buffer, packed.byteOffset).getUint32(packed.length - 4, true);
  return size > maxUnpackedSize ? undefined : JSON.parse(strFromU8(gunzipSync(packed)));
}

const decodeRecord = memoizeByObject(({ Name, Labels, Data = '' }: ConfigSpec): ReleaseRecord => {
  const unpacked = attempt(() => unpack(Data)) as { readonly version?: unknown } | undefined;
  if (Number(unpacked?.version) > recordVersion)
    throw new Error(`the record ${Name} is from a newer Swarmscope. Upgrade this one`);

  const { data } = contents.safeParse(unpacked);
  const facts = decodeFacts(Labels ?? {});
  if (!data || !facts || Name !== recordName(data.stack, data.number))
    throw new Error(`the record ${Name} is damaged. To go on without that release, run: docker config rm ${Name}`);

  const { version: _, ...own } = data;
  return { ...own, ...facts };
});

/** Returns the releases of a stack, the oldest first. Throws if one of its records can't be read. */
export function readRecords(configs: readonly { readonly Spec: ConfigSpec }[], stack: string): ReleaseRecord[] {
  return configs
    .filter((config) => isReleaseRecord(config) && config.Spec.Labels?.[stackLabel] === stack)
    .map(({ Spec }) => decodeRecord(Spec))
    .sort((a, b) => a.number - b.number);
}
