// Reads the instructions that make up a Dockerfile's last stage, with their variables expanded.
import { attempt } from '../../api/errors';
import { familiarName, isImageReference, parseReference } from '../../formats/reference';
import type { Instruction } from '../../simulation/daemon/build/dockerfile';
import { execForm, expandedText, readDockerfile, upToTarget } from '../../simulation/daemon/build/dockerfile';
import { expandWord, parsePairs, splitWords } from '../../simulation/daemon/images/words';
import { anyText } from '../project/scripts/variables';
import type { Build } from './build';

export interface Step extends Instruction {
  /** The build whose context a COPY reads. */
  readonly build: Build;
  readonly variables: ReadonlyMap<string, string>;
  /** True if the instruction uses a value that only the pipeline knows. */
  readonly hasUnknownValue: boolean;
}

export interface Stage {
  /** The image in the first FROM, with a tag. It is absent if it depends on an argument without a value. */
  readonly base: string | undefined;
  /** The steps of the stage, after those of the stages that it is based on. */
  readonly steps: readonly Step[];
}

interface OpenStage extends Stage {
  readonly steps: Step[];
  readonly variables: Map<string, string>;
}

/** A value that doubles in each step would fill the memory. */
const maxValueLength = 10_000;

/** The value of an argument that only the pipeline knows. */
export const unknownValue = 'unknown-build-argument';

/** `globals` is absent before the first FROM. There a default still tells which software the base has. */
function declareArguments(
  text: string,
  variables: Map<string, string>,
  { args }: Build,
  globals?: ReadonlyMap<string, string>,
): void {
  for (const word of splitWords(text)) {
    const [name = '', written] = word.split(/=(.*)/s);
    const given = args[name] ?? args[anyText];
    const fallback = written === undefined ? globals?.get(name) : expandWord(written, variables);
    const ifUnknown = globals ? unknownValue : fallback;
    const value = given?.includes(anyText) ? ifUnknown : (given ?? fallback ?? ifUnknown);
    if (value !== undefined) variables.set(name, value.slice(0, maxValueLength));
  }
}

function baseOf(written: string): string | undefined {
  const [name = ''] = written.split('@');
  return isImageReference(name) ? familiarName(parseReference(name)) : undefined;
}

function lastStageOf(instructions: readonly Instruction[], build: Build): Stage | undefined {
  const globals = new Map<string, string>();
  const named = new Map<string, OpenStage>();
  let stage: OpenStage | undefined;

  for (const instruction of instructions) {
    const { name, text } = instruction;
    if (name === 'FROM') {
      const [from = '', , alias] = expandWord(text, globals).split(/\s+/);
      const parent = named.get(from.toLowerCase());
      stage = {
        base: parent ? parent.base : baseOf(from),
        steps: [...(parent?.steps ?? [])],
        variables: new Map(parent?.variables),
      };
      if (alias !== undefined) named.set(alias.toLowerCase(), stage);
    }
    if (name === 'ARG') declareArguments(text, stage?.variables ?? globals, build, stage && globals);
    if (!stage) continue;

    const { steps, variables } = stage;
    const expanded = expandedText(instruction, variables);
    const hasUnknownValue = expanded.includes(unknownValue);
    steps.push({ ...instruction, text: expanded, hasUnknownValue, build, variables: new Map(variables) });
    if (name !== 'ENV') continue;
    for (const [key, value] of parsePairs(text, variables)) variables.set(key, value.slice(0, maxValueLength));
  }
  return stage;
}

/** The most instructions of a Dockerfile that is read. */
export const maxInstructions = 1_000;

/** Returns the stage that a build makes, or undefined if Docker would refuse its Dockerfile. */
export const stageOf = (text: string, build: Build): Stage | undefined =>
  attempt(() => {
    const instructions = upToTarget(build.target ?? '', readDockerfile(text));
    return instructions.length > maxInstructions ? undefined : lastStageOf(instructions, build);
  });

export const hasTooManyInstructions = (text: string): boolean =>
  (attempt(() => readDockerfile(text))?.length ?? 0) > maxInstructions;

const endOfCommand = /&&|\|\||[;|\n]/;
const quote = /["']/g;
const plainVariable = /\$\{(\w+)\}|\$(\w+)/g;

/** Returns the commands of a RUN as lists of words. */
export function commandsOf({ text, documents, variables }: Step): string[][] {
  const script = [
    execForm(text)?.join(' ') ?? text.replace(/^<<\S+$/, ''),
    ...documents.map((document) => document.text),
  ];

  return script
    .join('\n')
    .replace(plainVariable, (all, braced, plain) => variables.get(braced ?? plain) ?? all)
    .split(endOfCommand)
    .map((command) => command.replace(quote, '').trim().split(/\s+/))
    .filter(([program]) => program && !program.startsWith('#'));
}
