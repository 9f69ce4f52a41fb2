// The one list of all causes.

import type { Cause } from './cause';
import {
  badOption,
  concurrentUpdate,
  fixedSetting,
  joinFailed,
  nameTaken,
  notAManager,
  notAttachable,
  nothingToRollBack,
  objectInUse,
  refusedAttachment,
  refusedNetwork,
  swarmRefused,
  unclearAddress,
  unknownObject,
} from './commands/refusals';
import { brokenConnection } from './connections/broken-connection';
import { idleTimeout } from './connections/idle-timeout';
import { loggedError } from './connections/logged-error';
import { lostServer } from './connections/lost-server';
import { noTask } from './connections/no-task';
import { noWayOut } from './connections/no-way-out';
import { redirectedConnection } from './connections/redirected-connection';
import { slowServer } from './connections/slow-server';
import { tooManyConnections } from './connections/too-many';
import { uncheckedConnection } from './connections/unchecked-connection';
import { vanishedConnection } from './connections/vanished-connection';
import { anonymousVolume } from './data/anonymous-volume';
import { changingHostname } from './data/changing-hostname';
import { dataLeftBehind } from './data/data-left-behind';
import { deletedData } from './data/deleted-data';
import { firstStartSetting } from './data/first-start-setting';
import { ignoredVolumeEdit } from './data/ignored-volume-edit';
import { localData } from './data/local-data';
import { localPath } from './data/local-path';
import { missingMount } from './data/missing-mount';
import { movedData } from './data/moved-data';
import { noVolume } from './data/no-volume';
import { sharedData } from './data/shared-data';
import { splitData } from './data/split-data';
import { splitVolume } from './data/split-volume';
import { unsharedVolume } from './data/unshared-volume';
import { badImage } from './images/bad-image';
import { goneImage } from './images/gone-image';
import { imageMissing } from './images/image-missing';
import { misspeltImage } from './images/image-name';
import { localImage } from './images/local-image';
import { missingProgram } from './images/missing-program';
import { movedTags } from './images/moved-tags';
import { newImage } from './images/new-image';
import { unaskedRegistry } from './images/new-images';
import { noDigest } from './images/no-digest';
import { noImage } from './images/no-image';
import { noRegistryAuth } from './images/no-registry-auth';
import { oldBuild } from './images/old-build';
import { privateImage } from './images/private-image';
import { loginNotSent } from './images/registry-auth';
import { ambiguousName } from './names/ambiguous-name';
import { badNameServer } from './names/bad-name-server';
import { engineSideName } from './names/engine-side-name';
import { formerTaskName } from './names/former-task-name';
import { ignoredName } from './names/ignored-name';
import { namesLost } from './names/lost-names';
import { neededName } from './names/name';
import { nameCollision } from './names/name-collision';
import { nameMissing } from './names/name-missing';
import { needsAllTasks } from './names/needs-all-tasks';
import { noSharedNetwork } from './names/no-shared-network';
import { outsideNameServer } from './names/outside-name-server';
import { ownLocalhost } from './names/own-localhost';
import { ownNameTooLate } from './names/own-name-too-late';
import { poorHostName } from './names/poor-host-name';
import { searchSkipped } from './names/search-skipped';
import { staleAlias } from './names/stale-alias';
import { staleRecord } from './names/stale-record';
import { unknownName } from './names/unknown-name';
import { advertisedAddress } from './networks/advertised-address';
import { badSubnet } from './networks/bad-subnet';
import { checksumOffload } from './networks/checksum-offload';
import { dataPortClosed } from './networks/data-port-closed';
import { espBlocked } from './networks/esp-blocked';
import { gossipPortClosed } from './networks/gossip-port-closed';
import { ignoredNetworkEdit } from './networks/ignored-network-edit';
import { largePackets } from './networks/large-packets';
import { localNetwork } from './networks/local-network';
import { meshAddress } from './networks/mesh-address';
import { meshFailed } from './networks/mesh-failed';
import { meshWithoutIpv6 } from './networks/mesh-without-ipv6';
import { misspeltNetwork } from './networks/misspelt-network';
import { noAddress } from './networks/no-address';
import { noIngress } from './networks/no-ingress';
import { noIpvs } from './networks/no-ipvs';
import { nodeUnreachable } from './networks/node-unreachable';
import { subnetFull } from './networks/subnet-full';
import { subnetHidesAddress } from './networks/subnet-hides-address';
import { subnetNearlyFull } from './networks/subnet-nearly-full';
import { subnetOverlap } from './networks/subnet-overlap';
import { subnetTooSmall } from './networks/subnet-too-small';
import { vipFailed } from './networks/vip-failed';
import { certificateExpiry } from './nodes/certificate-expiry';
import { engineFault } from './nodes/engine-fault';
import { labelsLost } from './nodes/labels-lost';
import { managerDown } from './nodes/manager-down';
import { noManager } from './nodes/no-manager';
import { nodeDown } from './nodes/node-down';
import { nodeDrained } from './nodes/node-drained';
import { nodeReplaced } from './nodes/node-replaced';
import { quorumLost } from './nodes/quorum-lost';
import { singleManager } from './nodes/single-manager';
import { swarmLocked } from './nodes/swarm-locked';
import { twoManagers } from './nodes/two-managers';
import { badConstraint } from './placement/bad-constraint';
import { ignoredPreference } from './placement/ignored-preference';
import { impossibleConstraint } from './placement/impossible-constraint';
import { noSuitableNode } from './placement/no-suitable-node';
import { reservationAboveLimit } from './placement/reservation-above-limit';
import { runsNowhere } from './placement/runs-nowhere';
import { tooManyReplicas } from './placement/too-many-replicas';
import { changedPort } from './ports/changed-port';
import { dnsrrIngressPort } from './ports/dnsrr-ingress-port';
import { heldPort } from './ports/held-port';
import { hostPortInUse } from './ports/host-port';
import { ignoredAddress } from './ports/ignored-address';
import { loopbackOnly } from './ports/loopback-only';
import { otherPort } from './ports/other-port';
import { otherProtocol } from './ports/other-protocol';
import { portConflict } from './ports/port-conflict';
import { portNotServed } from './ports/port-not-served';
import { rivalPorts } from './ports/rival-stacks';
import { serviceOrder } from './ports/service-order';
import { newTargetPort } from './ports/target-port';
import { unknownPort } from './ports/unknown-port';
import { unpublishedPort } from './ports/unpublished-port';
import { backupServer } from './routes/backup-server';
import { behindLogin } from './routes/behind-login';
import { cachedAddress } from './routes/cached-address';
import { copiedRouter } from './routes/copied-router';
import { errorResponses } from './routes/error-responses';
import { hiddenClient } from './routes/hidden-client';
import { keptConnection } from './routes/kept-connection';
import { lostHost } from './routes/lost-host';
import { misplacedLabels } from './routes/misplaced-labels';
import { missingPortLabel } from './routes/missing-port-label';
import { needsManager } from './routes/needs-manager';
import { noProxy } from './routes/no-proxy';
import { noRequest } from './routes/no-request';
import { noRoute } from './routes/no-route';
import { noSocket } from './routes/no-socket';
import { oldClient } from './routes/old-client';
import { otherAnswer } from './routes/other-answer';
import { outdatedTaskList } from './routes/outdated-task-list';
import { proxyError } from './routes/proxy-error';
import { proxyHealthCheck } from './routes/proxy-health-check';
import { proxyStopped } from './routes/proxy-stopped';
import { redirectLoop } from './routes/redirect-loop';
import { removedSite } from './routes/removed-site';
import { routeNotEnabled } from './routes/route-not-enabled';
import { severalOrderers } from './routes/several-orderers';
import { siteFailed } from './routes/site-failed';
import { standbyRoute } from './routes/standby';
import { unknownTraefikName } from './routes/traefik-name';
import { badTraefikRule } from './routes/traefik-rule';
import { badTraefikSetting } from './routes/traefik-setting';
import { unknownEntryPoint } from './routes/unknown-entry-point';
import { unknownSetting } from './routes/unknown-setting';
import { wrongNetwork } from './routes/wrong-network';
import { wrongNetworkLabel } from './routes/wrong-network-label';
import { wrongService } from './routes/wrong-service';
import { firstStartPassword } from './secrets/first-start-password';
import { fixedContents } from './secrets/fixed-contents';
import { lastLineBreak } from './secrets/last-line-break';
import { loginRefused } from './secrets/login-refused';
import { lostFile } from './secrets/lost-file';
import { missingObject } from './secrets/missing-object';
import { missingSecret } from './secrets/missing-secret';
import { mountedElsewhere } from './secrets/mounted-elsewhere';
import { otherPassword } from './secrets/other-password';
import { placeholderContents } from './secrets/placeholder-contents';
import { replacedSecret } from './secrets/replaced-secret';
import { secretAsPassword } from './secrets/secret-as-password';
import { sharedContents } from './secrets/shared-contents';
import { unreadConfig } from './secrets/unread-config';
import { unreadableSecret } from './secrets/unreadable-secret';
import { untriedLogin } from './secrets/untried-login';
import { badDescription } from './syntax/bad-description';
import { badName } from './syntax/bad-name';
import { badValue } from './syntax/bad-value';
import { badVersion } from './syntax/bad-version';
import { composeOnlyKey } from './syntax/compose-only-key';
import { ignoredKey } from './syntax/ignored-key';
import { lostInMerge } from './syntax/lost-in-merge';
import { missingFile } from './syntax/missing-file';
import { newerKey } from './syntax/newer-key';
import { oldForm } from './syntax/old-form';
import { overrideFile } from './syntax/override-file';
import { refusedDeployment } from './syntax/refused';
import { refusedKey } from './syntax/refused-key';
import { refusedService } from './syntax/refused-service';
import { undeclaredObject } from './syntax/undeclared';
import { unknownKey } from './syntax/unknown-key';
import { yamlSyntax } from './syntax/yaml-syntax';
import { badHealthCheck } from './tasks/bad-health-check';
import { bindPathMissing } from './tasks/bind-path-missing';
import { crashLoop } from './tasks/crash-loop';
import { diskFull } from './tasks/disk-full';
import { exitLoop } from './tasks/exit-loop';
import { localhostIpv6 } from './tasks/localhost-ipv6';
import { memoryNearlyFull } from './tasks/memory-nearly-full';
import { mutualWait } from './tasks/mutual-wait';
import { newError, repeatedError } from './tasks/repeated-error';
import { restartGivesUp } from './tasks/restart-gives-up';
import { startFailed } from './tasks/start-failed';
import { startStalled } from './tasks/start-stalled';
import { taskFailed } from './tasks/task-failed';
import { tasksMissing } from './tasks/tasks-missing';
import { failingHealthCheck } from './tasks/unhealthy';
import { unreadContents } from './unchecked/contents';
import { earlierFailure } from './unchecked/earlier-failure';
import { eventLimit } from './unchecked/event-limit';
import { guessedStart } from './unchecked/guess';
import { untriedHealthCheck } from './unchecked/health-check';
import { valuesHidden } from './unchecked/hidden-values';
import { missingHistory } from './unchecked/history';
import { unfinishedJob } from './unchecked/job';
import { nodeSettings } from './unchecked/node-settings';
import { probeFailed } from './unchecked/probe-failed';
import { probeLeftovers } from './unchecked/probe-leftovers';
import { unsimulatedProgram } from './unchecked/program';
import { programSettings } from './unchecked/program-settings';
import { imitatedPrograms } from './unchecked/programs';
import { removedSettings } from './unchecked/removed-settings';
import { restsOnExample } from './unchecked/stand-in';
import { trialLeftover } from './unchecked/trial-leftover';
import { uncheckedChange } from './unchecked/unchecked-change';
import { incompleteCopy } from './unchecked/uncopied';
import { whatIfFailed } from './unchecked/what-if-failed';
import { jobNotUndone } from './updates/job-not-undone';
import { oldTask } from './updates/old-task';
import { olderCommit } from './updates/older-commit';
import { revertedChange } from './updates/reverted-change';
import { rolledBack } from './updates/rolled-back';
import { secondCopy } from './updates/second-copy';
import { serviceStops } from './updates/service-stops';
import { staleProxy } from './updates/stale-proxy';
import { trialFailed } from './updates/trial-failed';
import { updateDeadlock } from './updates/update-deadlock';
import { updateOutage } from './updates/update-outage';
import { updatePaused } from './updates/update-paused';
import { updateStopsAll } from './updates/update-stops-all';
import { updateStuck } from './updates/update-stuck';
import { waitTimeout } from './updates/wait-timeout';
import { badVariable } from './variables/bad-variable';
import { containerVariable } from './variables/container-variable';
import { defaultedValue } from './variables/defaulted-value';
import { emptiedValue } from './variables/emptied-value';
import { keptQuotes } from './variables/kept-quotes';
import { lostDollar } from './variables/lost-dollar';
import { lostEquals } from './variables/lost-equals';
import { misspeltVariable } from './variables/misspelt-variable';
import { nestedDefault } from './variables/nested-default';
import { repeatedKey } from './variables/repeated-key';
import { shellValue } from './variables/shell-value';
import { swallowedText } from './variables/swallowed-text';
import { unfilledTemplate } from './variables/unfilled-template';
import { unreadableEnv } from './variables/unreadable-env';
import { unsetVariable } from './variables/unset-variable';

/** The causes by their family, which is also their folder. */
export const families = {
  syntax: [
    yamlSyntax,
    badVersion,
    badDescription,
    refusedKey,
    composeOnlyKey,
    newerKey,
    unknownKey,
    badValue,
    badName,
    ignoredKey,
    oldForm,
    undeclaredObject,
    overrideFile,
    lostInMerge,
    refusedService,
    refusedDeployment,
    missingFile,
  ],
  variables: [
    badVariable,
    unreadableEnv,
    unsetVariable,
    swallowedText,
    containerVariable,
    unfilledTemplate,
    nestedDefault,
    lostDollar,
    keptQuotes,
    lostEquals,
    misspeltVariable,
    repeatedKey,
    emptiedValue,
    defaultedValue,
    shellValue,
  ],
  secrets: [
    missingObject,
    fixedContents,
    replacedSecret,
    placeholderContents,
    sharedContents,
    secretAsPassword,
    lastLineBreak,
    missingSecret,
    unreadableSecret,
    unreadConfig,
    mountedElsewhere,
    otherPassword,
    loginRefused,
    untriedLogin,
    firstStartPassword,
  ],
  images: [
    noImage,
    badImage,
    goneImage,
    localImage,
    imageMissing,
    noRegistryAuth,
    loginNotSent,
    misspeltImage,
    newImage,
    unaskedRegistry,
    privateImage,
    movedTags,
    noDigest,
    missingProgram,
  ],
  names: [
    noSharedNetwork,
    unknownName,
    ignoredName,
    ownLocalhost,
    engineSideName,
    needsAllTasks,
    ambiguousName,
    poorHostName,
    searchSkipped,
    outsideNameServer,
    ownNameTooLate,
    badNameServer,
    staleRecord,
    formerTaskName,
    staleAlias,
    nameMissing,
    nameCollision,
    namesLost,
    neededName,
  ],
  ports: [
    portNotServed,
    loopbackOnly,
    otherPort,
    unknownPort,
    changedPort,
    otherProtocol,
    newTargetPort,
    ignoredAddress,
    dnsrrIngressPort,
    portConflict,
    hostPortInUse,
    heldPort,
    serviceOrder,
    rivalPorts,
    unpublishedPort,
  ],
  routes: [
    wrongNetwork,
    wrongNetworkLabel,
    missingPortLabel,
    misplacedLabels,
    unknownEntryPoint,
    cachedAddress,
    hiddenClient,
    badTraefikSetting,
    badTraefikRule,
    unknownTraefikName,
    routeNotEnabled,
    copiedRouter,
    severalOrderers,
    needsManager,
    noSocket,
    oldClient,
    proxyStopped,
    proxyError,
    noRoute,
    redirectLoop,
    wrongService,
    proxyHealthCheck,
    unknownSetting,
    otherAnswer,
    noRequest,
    noProxy,
    backupServer,
    standbyRoute,
    behindLogin,
    lostHost,
    removedSite,
    errorResponses,
    siteFailed,
    keptConnection,
    outdatedTaskList,
  ],
  connections: [
    brokenConnection,
    lostServer,
    lostFile,
    uncheckedConnection,
    redirectedConnection,
    vanishedConnection,
    loggedError,
    noTask,
    tooManyConnections,
    noWayOut,
    idleTimeout,
    slowServer,
  ],
  networks: [
    misspeltNetwork,
    localNetwork,
    subnetOverlap,
    subnetTooSmall,
    badSubnet,
    noIngress,
    subnetFull,
    subnetNearlyFull,
    subnetHidesAddress,
    noAddress,
    ignoredNetworkEdit,
    nodeUnreachable,
    dataPortClosed,
    advertisedAddress,
    gossipPortClosed,
    espBlocked,
    largePackets,
    checksumOffload,
    noIpvs,
    meshWithoutIpv6,
    vipFailed,
    meshFailed,
    meshAddress,
  ],
  data: [
    anonymousVolume,
    localData,
    localPath,
    missingMount,
    changingHostname,
    sharedData,
    dataLeftBehind,
    deletedData,
    splitVolume,
    splitData,
    unsharedVolume,
    movedData,
    noVolume,
    firstStartSetting,
    ignoredVolumeEdit,
  ],
  placement: [
    badConstraint,
    impossibleConstraint,
    ignoredPreference,
    noSuitableNode,
    tooManyReplicas,
    reservationAboveLimit,
    runsNowhere,
  ],
  updates: [
    updateDeadlock,
    updateStopsAll,
    updatePaused,
    updateStuck,
    rolledBack,
    trialFailed,
    oldTask,
    revertedChange,
    olderCommit,
    secondCopy,
    oldBuild,
    jobNotUndone,
    staleProxy,
    updateOutage,
    serviceStops,
    waitTimeout,
  ],
  tasks: [
    badHealthCheck,
    localhostIpv6,
    mutualWait,
    restartGivesUp,
    crashLoop,
    taskFailed,
    failingHealthCheck,
    exitLoop,
    diskFull,
    memoryNearlyFull,
    bindPathMissing,
    startFailed,
    startStalled,
    tasksMissing,
    newError,
    repeatedError,
  ],
  nodes: [
    managerDown,
    nodeDown,
    nodeDrained,
    labelsLost,
    nodeReplaced,
    quorumLost,
    noManager,
    swarmLocked,
    engineFault,
    certificateExpiry,
    singleManager,
    twoManagers,
  ],
  commands: [
    notAttachable,
    notAManager,
    unclearAddress,
    swarmRefused,
    joinFailed,
    nameTaken,
    unknownObject,
    objectInUse,
    concurrentUpdate,
    fixedSetting,
    nothingToRollBack,
    badOption,
    refusedNetwork,
    refusedAttachment,
  ],
  unchecked: [
    programSettings,
    removedSettings,
    nodeSettings,
    unsimulatedProgram,
    imitatedPrograms,
    restsOnExample,
    untriedHealthCheck,
    unfinishedJob,
    earlierFailure,
    missingHistory,
    eventLimit,
    incompleteCopy,
    uncheckedChange,
    guessedStart,
    unreadContents,
    valuesHidden,
    probeLeftovers,
    trialLeftover,
    probeFailed,
    whatIfFailed,
  ],
} as const satisfies Record<string, readonly Cause[]>;

export const causes: readonly Cause[] = Object.values(families).flat();
