// This file makes the compiler check that our API interfaces use only fields of Go's types, with matching value types.
import type * as api from '../../../api';
import type { engineTypes } from './engine-types';

type Types = typeof engineTypes;
type Numbers = 'int' | 'int64' | 'uint16' | 'uint32' | 'uint64' | 'float32' | 'time.Duration' | 'fs.FileMode';

/** Maps a Go type string to the TypeScript type of its JSON value. */
type Value<Type> = Type extends `*${infer Of}`
  ? Value<Of>
  : Type extends 'string' | 'time.Time' | '[]byte'
    ? string
    : Type extends 'bool'
      ? boolean
      : Type extends Numbers
        ? number
        : Type extends `[${string}]${infer Of}`
          ? readonly Value<Of>[]
          : Type extends `map[${string}]${infer Of}`
            ? Readonly<Record<string, Value<Of>>>
            : Type extends keyof Types
              ? Types[Type] extends `= ${infer Of}`
                ? Value<Of>
                : Struct<Types[Type]>
              : unknown;

/** Maps a Go struct's field list, given as a string, to an object type. */
type Struct<Text, Found = unknown> = Text extends `${infer First},${infer Rest}`
  ? Struct<Rest, Found & Field<First>>
  : Found & Field<Text>;

type Field<Text> = Text extends `\n    ${infer Rest}` | ` ${infer Rest}`
  ? Field<Rest>
  : Text extends `...${infer Of}`
    ? Value<Of>
    : Text extends `${string}(${infer Json}) ${infer Of}`
      ? { readonly [Key in Json]: Value<Of> }
      : Text extends `${infer Name}? ${infer Of}`
        ? { readonly [Key in Name]: Value<Of> }
        : Text extends `${infer Name} ${infer Of}`
          ? { readonly [Key in Name]: Value<Of> }
          : unknown;

/** The names of an interface's fields, excluding an index signature such as `[other: string]`. */
type Known<Shape> = keyof { [Key in keyof Shape as string extends Key ? never : Key]: 0 };

/** The paths of the fields that Go's type lacks or has with another type, such as `TaskTemplate.ForceUpdate`. */
type Strange<Shape, Go> = Shape extends readonly (infer One)[]
  ? Go extends readonly (infer Other)[]
    ? Strange<NonNullable<One>, Other>
    : 'no list'
  : Shape extends object
    ? Go extends object
      ? string extends keyof Shape
        ? string extends keyof Go
          ? Strange<NonNullable<Shape[string]>, Go[string & keyof Go]>
          : StrangeField<Shape, Go>
        : StrangeField<Shape, Go>
      : unknown extends Go
        ? never
        : 'no struct'
    : Shape extends Go
      ? never
      : 'another kind';

type StrangeField<Shape, Go> = {
  [Key in Known<Shape> & string]: Key extends keyof Go
    ? Strange<NonNullable<Shape[Key & keyof Shape]>, Go[Key]> extends infer Inner extends string
      ? `${Key}: ${Inner}`
      : never
    : `${Key}: not there`;
}[Known<Shape> & string];

interface Pairs {
  'swarm.Service': api.Service;
  'swarm.Node': api.Node;
  'swarm.Task': api.Task;
  'swarm.Swarm': api.Swarm;
  'swarm.Secret': api.Secret;
  'swarm.Config': api.Config;
  'network.Inspect': api.NetworkResource;
  'volume.Volume': api.SwarmVolume;
  'container.InspectResponse': api.ContainerInspect;
  'system.Info': api.SystemInfo;
  'types.Version': api.SystemVersion;
  'events.Message': api.EventMessage;
}

/** Fields that exist only in the managers' store, and never in an API response. */
type OfStore = `NetworksAttachments: ${'Aliases' | 'DriverOpts'}: not there`;

type Disagreement = Exclude<{ [Name in keyof Pairs]: Strange<Pairs[Name], Value<Name>> }[keyof Pairs], OfStore>;

/** A compile error on this line lists the mismatched fields. */
export const agreement: [Disagreement] extends [never] ? true : `don't agree: ${Disagreement}` = true;
