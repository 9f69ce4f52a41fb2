// Compares the two swarms' facts, and tells a difference from chance by repeating the run.

/** The simulation's first seed gives the first comparison, and the others show what its own chance can produce. */
const [firstSeed, ...otherSeeds] = [1, 2, 3, 4, 5];
const repetitions = 2;

export const isLookup = (key) => key.startsWith('dns ');

/** Lists the keys to compare. A lookup counts only if both swarms have a container that could ask it. */
function listKeys(real, simulated) {
  const keys = new Set([...Object.keys(real), ...Object.keys(simulated)]);
  return [...keys].filter((key) => !isLookup(key) || (key in real && key in simulated));
}

/**
 * Compares a run. `swarms.real(lines, doubted)` and `swarms.simulated(lines, doubted, seed)` record it on a new swarm.
 * Each fact of the result has a verdict:
 * - `same`: both swarms gave it at the first attempt.
 * - `chance`: the simulation gives it with another seed, or after a longer wait.
 * - `unsteady`: the real swarm didn't give it again in each repetition.
 * - `differs`: the real swarm gave it every time, and the simulation never.
 */
export async function compareRun(swarms, lines) {
  const real = await swarms.real(lines, []);
  const simulated = await swarms.simulated(lines, [], firstSeed);
  const facts = real.flatMap(({ facts: seen }, step) =>
    listKeys(seen, simulated[step].facts).map((key) => {
      const imitated = simulated[step].facts[key];
      return { step, key, real: seen[key], simulated: imitated, verdict: seen[key] === imitated ? 'same' : 'differs' };
    }),
  );

  /** Repeats the run up to its last open difference, and gives a verdict to the differences that this explains. */
  async function repeat(recordAgain, verdict, explains) {
    const open = facts.filter((fact) => fact.verdict === 'differs');
    if (open.length === 0) return;

    const onsets = listOnsets(open).map(([{ step }]) => step);
    const again = await recordAgain(lines.slice(0, open.at(-1).step + 1), onsets);
    for (const fact of open) if (explains(again[fact.step].facts[fact.key], fact.real)) fact.verdict = verdict;
  }

  for (const seed of otherSeeds)
    await repeat(
      (...run) => swarms.simulated(...run, seed),
      'chance',
      (again, first) => again === first,
    );
  for (let count = 0; count < repetitions; count++)
    await repeat(swarms.real, 'unsteady', (again, first) => again !== first);
  return { lines, real, facts };
}

/** Groups differences by the step at which they begin, and leaves out those that only last from an earlier step. */
export function listOnsets(differences) {
  const isNew = ({ step, key }) => !differences.some((other) => other.key === key && other.step === step - 1);
  const onsets = differences.filter(isNew);
  const steps = [...new Set(onsets.map(({ step }) => step))];
  return steps.map((step) => onsets.filter((fact) => fact.step === step));
}

/** Counts the steps and the lookups of compared runs by verdict. A step has the worst verdict of its facts. */
export function countVerdicts(runs) {
  const steps = { differs: 0, unsteady: 0, chance: 0, same: 0 };
  const lookups = { ...steps };

  for (const { lines, facts } of runs) {
    for (const { key, verdict } of facts) if (isLookup(key)) lookups[verdict]++;
    for (const step of lines.keys()) {
      const verdicts = facts.filter((fact) => fact.step === step).map(({ verdict }) => verdict);
      steps[Object.keys(steps).find((verdict) => verdicts.includes(verdict))]++;
    }
  }
  return { steps, lookups };
}
