import { checkStacks, readContents } from '../../stack/checks';
import type { OwnImagesOptions } from '../../stack/images/own-images';
import { OwnImages } from '../../stack/images/own-images';
import { SourceDocument } from '../../stack/yaml/source';
import { wordsFor } from '../change/result';
import { newErrors, withFlaws } from '../plan/flaws';
import type { Plan, PlanOptions } from '../plan/plan';
import { planStack } from '../plan/plan-stacks';
import type { PlannedLookup } from './lookups';
import { plannedLookups } from './lookups';
import { PlaceFinder } from './places';

/** Plans a deployment, and adds the findings of `check`, except those with the codes in `ignore`. `repository` has the Dockerfiles. */
export async function planAndCheck(
  given: PlanOptions,
  ignore: readonly string[] = [],
  repository?: OwnImagesOptions,
): Promise<Plan> {
  // A parsed document loses its methods on the way to the trials' thread, and the checks need them to locate findings.
  const sources = given.loaded.sources.map((source) => ({
    ...source,
    document: new SourceDocument(source.document.text),
  }));
  const imageRecords = repository && (await new OwnImages(repository).recordsOf(given.loaded));
  const options = { ...given, imageRecords, loaded: { ...given.loaded, sources } };

  const { stack, loaded, cluster, read, signal } = options;
  let lookups: PlannedLookup[] | undefined;
  const plan = await planStack({
    ...options,
    async afterTrial(trial, [tried]) {
      lookups = tried && (await plannedLookups(trial, tried));
    },
  });
  if (signal?.aborted) return plan;

  const contents = await readContents(loaded, read);
  const found = checkStacks([{ stack: loaded, name: stack }], { cluster, contents, ignore });
  const checked = withFlaws(plan, loaded, found, wordsFor(options), newErrors(found, options, cluster));

  const finder = new PlaceFinder([options]);
  const { places, ...placed } = await finder.withPlaces(checked);
  return { ...placed, lookups, places: places && { ...places, mounted: await finder.mountedLines(checked) } };
}
