import type { Report } from '../../../rules/check/report';
import type { ComposeService } from '../../compose/types';
import { say } from '../diagnostic';
import { describedImage } from '../discovery/served-ports';
import type { ServiceText } from '../discovery/texts';
import { serviceTexts } from '../discovery/texts';
import type { StackView } from '../stack-view';

const secretPath = /^\/run\/secrets\/[\w.-]+$/;
const passwordVariable = /(?:password|passwd|(?:^|_)(?:pass|pwd))$/i;
const tokenVariable = /(?:secret|token|(?:secret|api|access)_?key)$/i;
/** LinuxServer's images read the file of `FILE__PASSWORD`. */
const fileVariable = /(?:^|_)(?:file|path)(?:_|$)/i;
const passwordFlag = /(--(?:requirepass|masterauth|password))[ =]["']?\/run\/secrets\//;
/** The start script of Oracle's image reads the file if the password names one. */
const readsPaths = /\bmysql-server\b/;

/** Reports a secret's path in place of a password. Docker never replaces the path with the secret's contents. */
export function checkSecretPaths(view: StackView, report: Report): void {
  for (const [name, service] of view.services) {
    if (!service.secrets?.length || readsPaths.test(service.image ?? '')) continue;

    for (const text of serviceTexts(view, name)) {
      const setting = findSettingWithPath(service, text);
      if (!setting) continue;

      const isSure = runsKnownServer(service) && !tokenVariable.test(setting);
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
      report.add(text.layer ?? view, text.path, isSure ? 'warning' : 'note', 'secret-as-password', message);
    }
  }
}

/** Returns the name of a credential's variable or flag, if its value is a secret's path. */
function findSettingWithPath(
  { entrypoint = [], command = [] }: ComposeService,
  { place, key, text, before }: ServiceText,
): string | undefined {
  if (place === 'command') return passwordFlag.exec(secretPath.test(text) ? before + text : text)?.[1];
  if (place !== 'environment' || !secretPath.test(text) || fileVariable.test(key)) return undefined;

  const isReadByCommand = [...entrypoint, ...command].some((word) => word.includes(key));
  return !isReadByCommand && (passwordVariable.test(key) || tokenVariable.test(key)) ? key : undefined;
}

/** An own entry point or an own program may read the file. */
const runsKnownServer = (service: ComposeService): boolean =>
  !service.entrypoint && describedImage(service)?.behaviour.listens !== undefined;
