/** Translates the classic builder's output into BuildKit's, for the built-in `docker` command and the real buildx. */
import type { Instruction } from './dockerfile';
import type { Plan } from './plan';
import { qualifiedImageName } from './plan';

export interface StepDisplay {
  begin(step: string): void;
  note(text: string): void;
  printed(line: string): void;
  cached(): void;
  end(error?: string): void;
}

export interface AnswerLine {
  readonly stream?: string;
  readonly status?: string;
  readonly aux?: unknown;
  readonly error?: string;
  readonly errorDetail?: { readonly message?: string };
}

export class StepFailure extends Error {
  constructor(
    message: string,
    readonly instruction: Instruction,
    readonly step: string,
    readonly printed: readonly string[],
  ) {
    super(message);
  }
}

interface BuildProgressOptions {
  readonly instructions: readonly Instruction[];
  readonly plan: Plan;
  /** Collects the names of the images that the engine pulled for the build. */
  readonly pulled: string[];
}

/** Shows the response of `POST /build` as it streams. Returns the image's ID, or throws a StepFailure. */
export async function showBuildProgress(
  answer: AsyncIterable<AnswerLine>,
  display: StepDisplay,
  { plan, instructions, pulled }: BuildProgressOptions,
): Promise<string> {
  let at = 0;
  let isOpen = false;
  let rest = '';
  let id = '';
  let printed: readonly string[] = [];
  for await (const { stream = '', status = '', aux, error, errorDetail } of answer) {
    id = (aux as { readonly ID?: string } | undefined)?.ID ?? id;
    const [, fresh] = /^Status: Downloaded newer image for (.*)/.exec(status) ?? [];
    if (fresh) pulled.push(fresh);
    const why = errorDetail?.message ?? error;
    if (why !== undefined) {
      const message = toBuildKitError(why);
      if (isOpen) display.end(message);
      throw new StepFailure(message, instructions[at]!, plan.names.get(at) ?? instructions[at]!.name, printed);
    }
    // Strip the red colour in which the classic builder prints stderr.
    const lines = (rest + stream.replaceAll('\x1b[91m', '').replaceAll('\x1b[0m', '')).split('\n');
    rest = lines.pop()!;
    for (const line of lines) {
      const [, number, count] = /^Step (\d+)\/(\d+) : /.exec(line) ?? [];
      // Check the step numbers, because a RUN command's output may itself look like a `Step 2/5 :` header.
      if (Number(number) > at && Number(number) <= Number(count) && Number(count) <= instructions.length) {
        if (isOpen) display.end();
        at = Number(number) - 1;
        const name = plan.names.get(at);
        isOpen = name !== undefined;
        printed = [];
        if (name) display.begin(name);
      } else if (isOpen && line === ' ---> Using cache') display.cached();
      else if (isOpen && !/^ ---> |^Removing intermediate container |^Successfully (?:built|tagged) /.test(line)) {
        printed = [...printed.slice(-9), line];
        display.printed(line);
      }
    }
  }
  if (id === '') throw new Error('the engine ended the build without an image');
  if (isOpen) display.end();
  return id;
}

const toBuildKitError = (why: string): string =>
  why
    .replace(/^(?:Dockerfile line \d+: (?:\w+: )?|(?:ADD|COPY) failed: )/, '')
    .replace(
      /^file not found in build context.*?: stat (?:\.?\/)?(.*): file does not exist$/s,
      'failed to compute cache key: "/$1": not found',
    )
    .replace(
      /^The command '(.*)' returned a non-zero code: (\d+)/s,
      'process "$1" did not complete successfully: exit code: $2',
    );

/** Shows the final export step. An engine with containerd's image store prints more lines. */
export function showExportStep(display: StepDisplay, id: string, tags: readonly string[], containerd: boolean): void {
  display.begin('exporting to image');
  display.note('exporting layers');
  display.note(`${containerd ? 'exporting manifest list' : 'writing image'} ${id}`);
  for (const tag of tags.map(qualifiedImageName)) {
    display.note(`naming to ${containerd ? tag : tag.replace(/:latest$/, '')}`);
    if (containerd) display.note(`unpacking to ${tag}`);
  }
  display.end();
}
