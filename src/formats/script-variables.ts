// Tells whether a shell script sets a variable itself, so that no environment is meant to.

/** Matches the text after which a command starts. */
const commandStart = String.raw`(?:^|[;&|({\n]|\b(?:then|else|do|while|until)\s|-\w*c\s+["']?)\s*`;

/** Returns true if the text before a variable's use has a whole command that sets it: `name=…`, `for` or `read`. */
export function isSetByScript(name: string, before: string): boolean {
  const assignment = String.raw`(?:(?:export|local|readonly)\s+)?${name}=`;
  const loop = String.raw`for\s+${name}\s`;
  const read = String.raw`(?:IFS=\S*\s+)?read\s+(?:[-\w]+\s+)*${name}\b`;
  return new RegExp(`${commandStart}(?:${assignment}|${loop}|${read})[^;&\\n]*[;&\\n]`).test(before);
}
