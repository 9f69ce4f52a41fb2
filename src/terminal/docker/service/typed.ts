import type { ServiceSpec } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { Api } from '../api';
import { dockerCommand, findCommand } from '../command';
import type { VariableSource } from '../environment';
import { parseArguments } from '../flags/parse';
import { serviceSpec } from './spec';
import { updatedSpec } from './update-spec';

/** The engine, working folder and file access that a form needs to parse a docker command. */
export interface FormPlace {
  readonly client: EngineClient;
  readonly folder: string;
  readFile: VariableSource['readFile'];
}

/** An API client that returns a missing network's name as its ID, so that the form can offer to create the network. */
class FormApi extends Api {
  readonly missingNetworks = new Set<string>();

  override get<T>(...request: Parameters<Api['get']>): Promise<T> {
    return super.get<T>(...request).catch((error: Error) => {
      const name = /network (\S+) not found$/.exec(error.message)?.[1];
      if (name === undefined) throw error;
      this.missingNetworks.add(name);
      return { Id: name } as T;
    });
  }
}

const flagPlace = ({ folder, readFile }: Omit<FormPlace, 'client'>) => ({
  env: {},
  cwd: folder,
  readText: async (file: string) => new TextDecoder().decode(await readFile(file)),
});

/** Applies the arguments of `docker service update` to a spec, sending only read requests. */
export async function readServiceUpdate(words: readonly string[], before: ServiceSpec, form: FormPlace) {
  const { path, flags } = findCommand(findCommand(dockerCommand, 'service')!, 'update')!;
  const place = flagPlace(form);
  const { values, operands } = await parseArguments(words, { command: path, flags, verbatim: false, place, warn() {} });

  const spec = await updatedSpec(new Api(form.client, undefined, new AbortController().signal), values, before);
  const resolvesImage = values.changed('image') && !values.is('no-resolve-image');
  return { spec, operands, resolvesImage, rollsBack: values.is('rollback') };
}

/**
 * Parses the arguments of `docker service create` for a form, sending only read requests. Flags may also follow the
 * first `leading` operands. The returned spec has no image or arguments yet. Rejects with Docker's error message.
 */
export async function readServiceCreate(
  words: readonly string[],
  leading: number,
  { client, folder, readFile }: FormPlace,
): Promise<{ spec: ServiceSpec; operands: string[]; resolvesImage: boolean; missingNetworks: string[] }> {
  const { path, flags } = findCommand(findCommand(dockerCommand, 'service')!, 'create')!;
  const place = flagPlace({ folder, readFile });
  const parse = (args: readonly string[]) =>
    parseArguments(args, { command: path, flags, verbatim: true, place, warn() {} });
  const first: string[] = [];
  let rest = words;
  let parsed = await parse(rest);
  while (first.length < leading && parsed.operands.length > 0) {
    first.push(parsed.operands[0]!);
    rest = rest.toSpliced(-parsed.operands.length, 1);
    parsed = await parse(rest);
  }
  const api = new FormApi(client, undefined, new AbortController().signal);
  const spec = await serviceSpec({ process: place, readFile }, api, parsed.values, []);
  const resolvesImage = !parsed.values.is('no-resolve-image');
  return { spec, operands: [...first, ...parsed.operands], resolvesImage, missingNetworks: [...api.missingNetworks] };
}

/** Returns the long names of the flags of `docker service create`. */
export const listServiceFlags = (): string[] =>
  findCommand(findCommand(dockerCommand, 'service')!, 'create')!.flags.map(({ name }) => name);
