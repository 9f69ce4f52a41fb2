import type { ServiceSpec } from '../../api';
import { printedToYaml } from '../compose/shape';
import { service as serviceShape } from '../compose/shapes';
import type { ComposeService } from '../compose/types';
import type { FileNames } from '../export/compose-service';
import { composeService } from '../export/compose-service';
import type { YamlMap } from '../yaml/values';

export function fileService(spec: ServiceSpec, names: FileNames): YamlMap {
  return plainService(composeService(spec, names));
}

export function plainService(service: ComposeService): YamlMap {
  return printedToYaml(serviceShape.print(service)) as YamlMap;
}
