import type { ServiceSpec } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { Api } from '../api';
import { dockerCommand, findCommand } from '../command';
import type { VariableSource } from '../environment';
import { parseArguments } from '../flags/parse';
import { serviceSpec } from './spec';

/** The place where a form reads a command. */
export interface FormPlace {
  readonly client: EngineClient;
  readonly folder: string;
  readFile: VariableSource['readFile'];
}

/**
 * Reads the arguments of `docker service create` for a form, and sends only questions. Flags may also follow the first `leading`
 * operands. The spec has neither image nor arguments yet. Rejects with Docker's text.
 */
export async function readServiceCreate(
  words: readonly string[],
  leading: number,
  { client, folder, readFile }: FormPlace,
): Promise<{ spec: ServiceSpec; operands: string[]; resolvesImage: boolean }> {
  const { path, flags } = findCommand(findCommand(dockerCommand, 'service')!, 'create')!;
  const place = {
    env: {},
    cwd: folder,
    readText: async (file: string) => new TextDecoder().decode(await readFile(file)),
  };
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
  const api = new Api(client, undefined, new AbortController().signal);
  const spec = await serviceSpec({ process: place, readFile }, api, parsed.values, []);
  return { spec, operands: [...first, ...parsed.operands], resolvesImage: !parsed.values.is('no-resolve-image') };
}
