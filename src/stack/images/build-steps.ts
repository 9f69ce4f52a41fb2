// Reads the builds of workflows and Compose files.
import { isRecord } from '../../formats/collections';
import type { ActionStep, Fields } from '../project/scripts/pipelines';
import { expandScalar, fieldsOf, itemsOf, splitList } from '../project/scripts/pipelines';
import { anyText } from '../project/scripts/variables';
import type { WrittenBuild } from './build';
import { argumentsIn } from './build';

/** Matches what `{{defaultContext}}:` expands to. */
const defaultContext = /^\*:/;

export const findBuildActions = (actions: readonly ActionStep[]): WrittenBuild[] =>
  actions
    .filter(({ action }) => action.startsWith('docker/build-push-action'))
    .map(({ inputs }) => ({
      names: splitList(inputs.tags),
      context: inputs.context?.replace(defaultContext, './') ?? '.',
      dockerfile: inputs.file,
      target: inputs.target,
      args: argumentsIn(splitList(inputs['build-args'])),
    }));

/** Returns the builds of a Compose file's services that name their image. */
export function buildsOfComposeFile({ services }: { readonly services?: Fields }): WrittenBuild[] {
  return Object.values(fieldsOf(services))
    .map(fieldsOf)
    .flatMap(({ image, build }) => {
      if (!build) return [];

      const {
        context = '.',
        dockerfile,
        target,
        args,
        tags,
      } = isRecord(build) ? build : ({ context: build } as Fields);
      const pairs = Array.isArray(args)
        ? args
        : Object.entries(fieldsOf(args)).map(([name, value]) => `${name}=${value ?? anyText}`);
      return {
        names: [image, ...itemsOf(tags)].flatMap((name) => expandScalar(name) ?? []),
        context: expandScalar(context) ?? '.',
        dockerfile: dockerfile === undefined ? undefined : `${expandScalar(context)}/${expandScalar(dockerfile)}`,
        target: expandScalar(target),
        args: argumentsIn(pairs.flatMap((pair) => expandScalar(pair) ?? [])),
      };
    });
}
