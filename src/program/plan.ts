import path from 'node:path';
import { defaultProfile, profileNames } from '../api';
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
import { formatChoices, oneOf, readArguments } from './arguments';
import { withSwarm } from './real-swarm';
import { environment, stackFiles } from './stack-files';
import { trialOptions, trialUsage, tryStack } from './try-stack';
import { printError } from './usage';

const usage = `Usage: swarmscope plan [OPTIONS] STACK.yml...

Show the effects of 'docker stack deploy' on a cluster without changing it

Options:
${trialUsage}
      --prune               Remove services that the files no longer have, as docker does
      --resolve-image WHEN  As for docker: always, changed or never (default always)
      --with-registry-auth  As for docker: the nodes would get your registry login
      --show-values         Show values that may be credentials
      --profile NAME        Engine of the cluster: ${formatChoices(profileNames)} (default: that of the running
                            swarm, else ${defaultProfile})
      --format FORMAT       text, json or markdown (default text)
      --detailed-exitcode   Exit with 2 if the deployment would work and change something, and with 1
                            if a file can't be read
      --strict              Exit with 1 for a specific doubt, a connection that breaks, a new error in
                            the files, data that stays behind, or an unset variable that changes a value

The plan begins with its verdict, broken connections, data that stays behind, outages, and the things that it couldn't
check. With --context or --host, the swarm's engine asks the registries about each image, with your login. Several files
make one stack, and later files override earlier ones. The exit status is 1 if the engine would refuse the deployment, an
update would get stuck, pause or roll back, or tasks wouldn't run. It is 2 if a file can't be read.
`;

const options = {
  ...trialOptions,
  prune: { type: 'boolean' },
  'resolve-image': { type: 'string' },
  'with-registry-auth': { type: 'boolean' },
  'show-values': { type: 'boolean' },
  strict: { type: 'boolean' },
  'detailed-exitcode': { type: 'boolean' },
} as const;

export async function plan(args: readonly string[]): Promise<number> {
  const { values, positionals } = readArguments(args, options);
  if (values.help) {
    process.stdout.write(usage);
    return 0;
  }
  const {
    'detailed-exitcode': isDetailed,
    prune,
    strict,
    'with-registry-auth': withRegistryAuth,
    'show-values': showValues,
    ...trialValues
  } = values;
  const resolveImage = oneOf(values['resolve-image'] ?? 'always', '--resolve-image', ['always', 'changed', 'never']);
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
      const flaws = checkStacks([{ stack, name, dotEnv }], { cluster, contents, ...(values.profile && { engine }) });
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
    { formats: ['text', 'json', 'markdown'], unreadable: isDetailed ? 1 : 2 },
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
