import { fullName, parseReference } from '../../../formats/reference';
import { expandWord } from '../images/words';
import { platformArguments } from './arguments';
import type { Instruction } from './dockerfile';
import { neededStages, upToTarget } from './dockerfile';

/** Instructions that BuildKit runs; all others only change the image's configuration. */
const runs = new Set(['ADD', 'COPY', 'FROM', 'RUN', 'WORKDIR']);

/** The steps of a build by instruction index, with BuildKit's names such as `[build 2/4] RUN make`. */
export interface Plan {
  readonly names: ReadonlyMap<number, string>;
  /** The full names of the stages' base images. */
  readonly images: readonly string[];
  readonly copies: boolean;
}

/** Returns an image's fully qualified name, such as `docker.io/library/nginx:latest`. */
export function qualifiedImageName(name: string): string {
  const { repository, tag, digest } = parseReference(name);
  return `${fullName(repository)}${digest ? `@${digest}` : `:${tag ?? 'latest'}`}`;
}

export function planBuildSteps(
  instructions: readonly Instruction[],
  args: Readonly<Record<string, string>>,
  target: string,
): Plan {
  // A client doesn't know the node's architecture, so the step names assume amd64.
  const variables = platformArguments('amd64');
  for (const { name, text } of instructions.slice(
    0,
    instructions.findIndex((instruction) => instruction.name === 'FROM'),
  )) {
    const [key = '', value] = name === 'ARG' ? text.split(/=(.*)/s) : [];
    if (key !== '') variables.set(key, args[key] ?? expandWord(value ?? `$${key}`, variables));
  }
  const names = new Map<number, string>();
  const images = new Set<string>();
  const stages = instructions.flatMap(({ name }, index) => (name === 'FROM' ? [index] : []));
  const known = new Set<string>();
  const needed = neededStages(upToTarget(target, instructions), variables);
  let copies = false;
  for (const [number, from] of stages.entries()) {
    const [base = '', , own] = expandWord(instructions[from]!.text, variables).split(/\s+/);
    const label = own ?? (stages.length > 1 ? `stage-${number}` : '');
    const isImage = base !== 'scratch' && !known.has(base.toLowerCase());
    if (own) known.add(own.toLowerCase());
    if (!needed.has(number)) continue;
    if (isImage) images.add(qualifiedImageName(base));
    const steps = instructions
      .slice(from, stages[number + 1])
      .flatMap(({ name }, offset) => (runs.has(name) && (isImage || name !== 'FROM') ? [from + offset] : []));
    for (const [place, index] of steps.entries()) {
      const { name, flags, text } = instructions[index]!;
      if ((name === 'COPY' || name === 'ADD') && !flags.some(([flag]) => flag === 'from')) copies = true;
      const words = [name, ...flags.map(([flag, value]) => `--${flag}${value && `=${value}`}`), text].join(' ');
      const count = `${String(place + 1).padStart(String(steps.length).length)}/${steps.length}`;
      names.set(
        index,
        `[${label && `${label} `}${count}] ${name === 'FROM' ? `FROM ${qualifiedImageName(base)}` : words}`,
      );
    }
  }
  return { names, images: [...images], copies };
}
