import { say } from '../../stack/checks/diagnostic';
import { describedImage } from '../../stack/checks/discovery/served-ports';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import { serviceTexts } from '../../stack/checks/discovery/texts';
import { isTraefik } from '../../stack/checks/discovery/traefik';
import type { ComposeService } from '../../stack/compose/types';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const secretAsPassword: Cause = {
  code: 'secret-as-password',
  inFiles: checkSecretPaths,
  page: {
    title: 'A secret’s path is used as the password',
    what: 'The password is the text `/run/secrets/NAME`. Anyone can guess it, and a login with the real secret fails.',
    rule: 'Docker mounts a secret as a file, and never puts its contents into a variable. An own program may read the file, so it gets only a note.',
    fix: 'Use the image’s variable for a file, which usually ends in `_FILE`. A database that already has data keeps its old password until you change it there.',
    example: 'environment:\n  POSTGRES_PASSWORD_FILE: /run/secrets/db-password',
  },
};

const secretPath = /^\/run\/secrets\/[\w.-]+$/;
const passwordVariable = /(?:password|passwd|(?:^|_)(?:pass|pwd))$/i;
const tokenVariable = /(?:secret|token|(?:secret|api|access)_?key)$/i;
/** LinuxServer's images read the file of `FILE__PASSWORD`. */
const fileVariable = /(?:^|_)(?:file|path)(?:_|$)/i;
const passwordFlag = /(--(?:requirepass|masterauth|password))[ =]["']?\/run\/secrets\//;
/** The start script of Oracle's image reads the file if the password names one. */
const readsPaths = /\bmysql-server\b/;

/** Reports a secret's path in place of a password. Docker never replaces the path with the secret's contents. */
function checkSecretPaths({ view }: FileFacts, report: Report): void {
  for (const [name, service] of view.services) {
    if (!service.secrets?.length || readsPaths.test(service.image ?? '')) continue;

    for (const text of serviceTexts(view, name)) {
      const setting = findSettingWithPath(service, text);
      if (!setting) continue;

      const isSure = takesOnlyValues(service) || (runsKnownServer(service) && !tokenVariable.test(setting));
      const message = isSure
        ? say(
            '"{0}" takes the path in {1} as the password, and doesn’t read the secret. Use the image’s setting for a password file.',
            name,
            setting,
          )
        : say(
            '{1} holds the path of a secret, and not its contents. That works only if the process of "{0}" reads the file itself.',
            name,
            setting,
          );
      report.add(text.layer ?? view, text.path, isSure ? 'warning' : 'note', message);
    }
  }
}

/** Returns the name of a credential's variable or flag, if its value is a secret's path. */
function findSettingWithPath(service: ComposeService, { place, key, text, before }: ServiceText): string | undefined {
  if (place === 'command') return passwordFlag.exec(secretPath.test(text) ? before + text : text)?.[1];
  if (place !== 'environment' || !secretPath.test(text) || fileVariable.test(key)) return undefined;

  const { entrypoint = [], command = [] } = service;
  if ([...entrypoint, ...command].some((word) => word.includes(key))) return undefined;
  if (takesOnlyValues(service)) return pathVariable.test(key) ? undefined : key;

  return passwordVariable.test(key) || tokenVariable.test(key) ? key : undefined;
}

/** Matches Traefik's own settings, and the variables of its libraries that name a file without saying so. */
const pathVariable = /^TRAEFIK_|CREDENTIALS$|CERT|CA_BUNDLE|CONFIG|_DIR$/i;

/** Traefik's DNS providers take each variable as it is, whatever it is called. Only `NAME_FILE` names a file. */
const takesOnlyValues = ({ image = '', entrypoint }: ComposeService): boolean => !entrypoint && isTraefik(image);

/** An own entry point or an own program may read the file. */
const runsKnownServer = (service: ComposeService): boolean =>
  !service.entrypoint && describedImage(service)?.behaviour.listens !== undefined;
