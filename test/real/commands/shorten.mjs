// Makes a short script that shows a difference.
import { isLookup } from './judge.mjs';

const splitWords = (text) => text.match(/[\w-]+/g) ?? [];
const concernsNodes = (line) => /^(?:lab|docker node) /.test(line);
const concernsNetwork = (line) => /docker network (?:create|rm) /.test(line);

/** Returns the service, container, network or stack that a line changes. */
const findSubject = (line) => /--name (\S+)/.exec(line)?.[1] ?? line.split(' ').at(-1).split('=')[0];

/** Keeps the lines that concern the nodes, or what the difference names, and the networks that those lines use. */
export function selectLines({ lines, real }, { step, key, ...answers }) {
  const askers = isLookup(key) ? real[step].askers : [];
  const named = splitWords([key, answers.real, answers.simulated, findSubject(lines[step]), ...askers].join(' '));
  const isNamed = (subject) => named.some((word) => word === subject || word.startsWith(`${subject}_`));

  const earlier = lines.slice(0, step);
  const isRelevant = (line) => concernsNodes(line) || isNamed(findSubject(line));
  const used = [...earlier.filter(isRelevant), lines[step]].flatMap(splitWords);
  const isNeeded = (line) => isRelevant(line) || (concernsNetwork(line) && used.includes(findSubject(line)));
  return [...earlier.filter(isNeeded), lines[step]];
}

/** Returns the selected lines if both swarms still differ in the same way after them, and otherwise all lines. */
export async function shorten(swarms, run, difference) {
  const whole = run.lines.slice(0, difference.step + 1);
  const short = selectLines(run, difference);
  if (short.length === whole.length) return whole;

  const lastFact = async (record) => (await record(short, [short.length - 1], 1)).at(-1).facts[difference.key];
  const isSame =
    (await lastFact(swarms.simulated)) === difference.simulated && (await lastFact(swarms.real)) === difference.real;
  return isSame ? short : whole;
}
