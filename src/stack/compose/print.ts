import { printYaml } from '../yaml/print';
import type { Printed, Shape } from './shape';
import { printMap, printPlain } from './shape';
import * as shapes from './shapes';
import type { ComposeConfig } from './types';

/** Returns the exact output of `docker stack config`. */
export function printConfig(config: ComposeConfig): string {
  const section = <T extends object>(key: string, objects: Readonly<Record<string, T>>, shape: Shape<never>) =>
    Object.keys(objects).length === 0 ? [] : [[key, printObjects(objects, shape)] as const];
  return printYaml(
    new Map<string, Printed>([
      ['version', config.version],
      ['services', printObjects(config.services, shapes.service as Shape<never>)],
      ...section('networks', config.networks, shapes.network as Shape<never>),
      ...section('volumes', config.volumes, shapes.volume as Shape<never>),
      ...section('secrets', config.secrets, shapes.fileObject as Shape<never>),
      ...section('configs', config.configs, shapes.fileObject as Shape<never>),
      ...printExtras(config),
    ]),
  );
}

/** Prints a section's objects by name, each with its `x-` entries last. */
export function printObjects<T extends object>(objects: Readonly<Record<string, T>>, shape: Shape<never>): Printed {
  return printMap(objects, (object) => {
    return new Map([...(shape.print(object as never) as ReadonlyMap<string, Printed>), ...printExtras(object)]);
  });
}

export function printExtras(object: { readonly extras?: Parameters<typeof printPlain>[0] }): [string, Printed][] {
  return object.extras === undefined ? [] : [...(printPlain(object.extras) as ReadonlyMap<string, Printed>)];
}
