import path from 'node:path';
import { userLogins } from '../client/node/user-logins';
import type { LoginLookup } from '../client/registry-login';
import { escapeEachLine, oneLineIn } from '../formats/one-line';
import { decodeTextFile } from '../formats/text';
import { checkStacks, english, readContents } from '../stack/checks';
import { readDotEnv } from '../stack/compose/dotenv';
import { lookupIn } from '../stack/compose/template';
import { assumedHosts, newErrors, withFlaws } from '../trials/plan/flaws';
import { planMarkdown } from '../trials/plan/markdown';
import type { Plan } from '../trials/plan/plan';
import { planStack } from '../trials/plan/plan';
import { imagesOf, queryRegistries } from '../trials/plan/registry';
import { planText } from '../trials/plan/text';
import { hasChanges, objectionsTo, planReport, planSucceeds } from '../trials/plan/verdict';
import { engineOf } from './arguments';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { withSwarm } from './real-swarm';
import { environment, stackFiles } from './stack-files';
import { tryStack } from './try-stack';
import { printError } from './usage';

export async function plan(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('plan', args);
  if (values.help) return printHelp('plan');

  const {
    'detailed-exitcode': isDetailed,
    prune,
    strict,
    'with-registry-auth': withRegistryAuth,
    'show-values': showValues,
    ...trialValues
  } = values;
  const resolveImage = values['resolve-image'];
  return tryStack(
    'plan',
    trialValues,
    positionals,
    async ({ name, withExamples, written, ...trial }) => {
      const { cluster, loaded, profile: engine } = trial;
      const logins = userLogins();
      const isLive = cluster && values.cluster === undefined;
      const options = {
        ...{ ...trial, stack: name, prune, resolveImage, withRegistryAuth, showValues },
        registry: isLive
          ? await withSwarm(values, (client) => queryRegistries(client, loaded.config, cluster, logins))
          : undefined,
        logins: await registriesWithLogin(imagesOf(loaded.config), logins),
      };
      const first = await planStack(options);
      const stack = await written();
      const beside = await stackFiles.read(path.join(stack.folder, '.env')).then(decodeTextFile, () => undefined);
      const dotEnv = beside === undefined || !cluster ? undefined : readDotEnv(beside, lookupIn(environment()));
      const contents = await readContents(stack, trial.read);
      const flaws = checkStacks([{ stack, name, dotEnv }], { cluster, contents, ...(engineOf(values) && { engine }) });
      const found: Plan = {
        ...withFlaws(first, stack, flaws, english, newErrors(flaws, options, cluster)),
        ...(first.missing && { withExamples: await planStack({ ...options, ...(await withExamples()) }) }),
        ...(!cluster && { assumed: [...(first.assumed ?? []), ...assumedHosts(stack, first)] }),
      };
      const shown = { ...oneLineIn(found), refusal: found.refusal && escapeEachLine(found.refusal) };
      const objections = strict && planSucceeds(found) ? objectionsTo(found) : [];
      if (objections.length > 0) printError(`--strict: ${objections.join('; ')}`);
      return {
        report: planReport(found),
        text: planText(shown),
        markdown: values.format === 'markdown' ? planMarkdown(shown) : undefined,
        status: !planSucceeds(found) || objections.length > 0 ? 1 : isDetailed && hasChanges(found) ? 2 : 0,
      };
    },
    { unreadable: isDetailed ? 1 : 2 },
  );
}

/**
 * Maps each image to its registry, if the user is logged in there. Docker's official images are public and are skipped.
 */
async function registriesWithLogin(images: readonly string[], logins: LoginLookup): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const image of images.filter((name) => name.includes('/'))) {
    const login = await logins(image).catch(() => undefined);
    if (login) found.set(image, login.registry);
  }
  return found;
}
