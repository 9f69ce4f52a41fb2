/**
 * The Engine API's Go types by name. Requests are decoded into them, and the docker command's templates see them.
 *
 * A field is `Name type`. `Name?` is omitted from JSON when empty, `Name(other)` has another name in JSON, and
 * `...type` embeds a struct. `= type` declares an alias.
 */
export const sharedTypes = {
  'swarm.Annotations': 'Name? string, Labels map[string]string',
  'swarm.ServiceSpec':
    '...swarm.Annotations, TaskTemplate? swarm.TaskSpec, Mode? swarm.ServiceMode, UpdateConfig? *swarm.UpdateConfig, RollbackConfig? *swarm.UpdateConfig, Networks? []swarm.NetworkAttachmentConfig, EndpointSpec? *swarm.EndpointSpec',
  'swarm.ServiceMode':
    'Replicated? *swarm.ReplicatedService, Global? *swarm.GlobalService, ReplicatedJob? *swarm.ReplicatedJob, GlobalJob? *swarm.GlobalJob',
  'swarm.ReplicatedService': 'Replicas? *uint64',
  'swarm.ReplicatedJob': 'MaxConcurrent? *uint64, TotalCompletions? *uint64',
  'swarm.UpdateConfig':
    'Parallelism uint64, Delay? time.Duration, FailureAction? string, Monitor? time.Duration, MaxFailureRatio float32, Order string',
  'swarm.TaskSpec':
    'ContainerSpec? *swarm.ContainerSpec, PluginSpec? *runtime.PluginSpec, NetworkAttachmentSpec? *swarm.NetworkAttachmentSpec, Resources? *swarm.ResourceRequirements, RestartPolicy? *swarm.RestartPolicy, Placement? *swarm.Placement, Networks? []swarm.NetworkAttachmentConfig, LogDriver? *swarm.Driver, ForceUpdate uint64, Runtime? swarm.RuntimeType',
  'swarm.NetworkAttachmentSpec': 'ContainerID string',
  'runtime.PluginSpec':
    'Name?(name) string, Remote?(remote) string, Privileges?(privileges) []*runtime.PluginPrivilege, Disabled?(disabled) bool, Env?(env) []string',
  'runtime.PluginPrivilege': 'Name?(name) string, Description?(description) string, Value?(value) []string',
  'swarm.Privileges':
    'CredentialSpec *swarm.CredentialSpec, SELinuxContext *swarm.SELinuxContext, Seccomp? *swarm.SeccompOpts, AppArmor? *swarm.AppArmorOpts, NoNewPrivileges bool',
  'swarm.CredentialSpec': 'Config string, File string, Registry string',
  'swarm.SELinuxContext': 'Disable bool, User string, Role string, Type string, Level string',
  'swarm.SeccompOpts': 'Mode? swarm.SeccompMode, Profile? []byte',
  'swarm.AppArmorOpts': 'Mode? swarm.AppArmorMode',
  'mount.BindOptions':
    'Propagation? mount.Propagation, NonRecursive? bool, CreateMountpoint? bool, ReadOnlyNonRecursive? bool, ReadOnlyForceRecursive? bool',
  'mount.VolumeOptions': 'NoCopy? bool, Labels? map[string]string, Subpath? string, DriverConfig? *mount.Driver',
  'mount.Driver': 'Name? string, Options? map[string]string',
  'mount.TmpfsOptions': 'SizeBytes? int64, Mode? fs.FileMode, Options? [][]string',
  'mount.ClusterOptions': '',
  'swarm.DNSConfig': 'Nameservers? []string, Search? []string, Options? []string',
  'swarm.SecretReference': 'File *swarm.SecretReferenceFileTarget, SecretID string, SecretName string',
  'swarm.SecretReferenceFileTarget': 'Name string, UID string, GID string, Mode fs.FileMode',
  'swarm.ConfigReference':
    'File? *swarm.ConfigReferenceFileTarget, Runtime? *swarm.ConfigReferenceRuntimeTarget, ConfigID string, ConfigName string',
  'swarm.ConfigReferenceFileTarget': 'Name string, UID string, GID string, Mode fs.FileMode',
  'swarm.ResourceRequirements':
    'Limits? *swarm.Limit, Reservations? *swarm.Resources, SwapBytes? *int64, MemorySwappiness? *int64',
  'swarm.Limit': 'NanoCPUs? int64, MemoryBytes? int64, Pids? int64',
  'swarm.Resources': 'NanoCPUs? int64, MemoryBytes? int64, GenericResources? []swarm.GenericResource',
  'swarm.GenericResource':
    'NamedResourceSpec? *swarm.NamedGenericResource, DiscreteResourceSpec? *swarm.DiscreteGenericResource',
  'swarm.NamedGenericResource': 'Kind? string, Value? string',
  'swarm.DiscreteGenericResource': 'Kind? string, Value? int64',
  'swarm.RestartPolicy':
    'Condition? swarm.RestartPolicyCondition, Delay? *time.Duration, MaxAttempts? *uint64, Window? *time.Duration',
  'swarm.Placement':
    'Constraints? []string, Preferences? []swarm.PlacementPreference, MaxReplicas? uint64, Platforms? []swarm.Platform',
  'swarm.PlacementPreference': 'Spread *swarm.SpreadOver',
  'swarm.SpreadOver': 'SpreadDescriptor string',
  'swarm.Platform': 'Architecture? string, OS? string',
  'swarm.NetworkAttachmentConfig': 'Target? string, Aliases? []string, DriverOpts? map[string]string',
  'swarm.Driver': 'Name? string, Options? map[string]string',
  'swarm.EndpointSpec': 'Mode? swarm.ResolutionMode, Ports? []swarm.PortConfig',
  'swarm.PortConfig':
    'Name? string, Protocol? swarm.PortConfigProtocol, TargetPort? uint32, PublishedPort? uint32, PublishMode? swarm.PortConfigPublishMode',
  'swarm.NodeSpec': '...swarm.Annotations, Role? swarm.NodeRole, Availability? swarm.NodeAvailability',
  'swarm.Spec':
    '...swarm.Annotations, Orchestration? swarm.OrchestrationConfig, Raft? swarm.RaftConfig, Dispatcher? swarm.DispatcherConfig, CAConfig? swarm.CAConfig, TaskDefaults? swarm.TaskDefaults, EncryptionConfig? swarm.EncryptionConfig',
  'swarm.OrchestrationConfig': 'TaskHistoryRetentionLimit? *int64',
  'swarm.RaftConfig':
    'SnapshotInterval? uint64, KeepOldSnapshots? *uint64, LogEntriesForSlowFollowers? uint64, ElectionTick int, HeartbeatTick int',
  'swarm.DispatcherConfig': 'HeartbeatPeriod? time.Duration',
  'swarm.CAConfig':
    'NodeCertExpiry? time.Duration, ExternalCAs? []*swarm.ExternalCA, SigningCACert? string, SigningCAKey? string, ForceRotate? uint64',
  'swarm.ExternalCA': 'Protocol swarm.ExternalCAProtocol, URL string, Options? map[string]string, CACert string',
  'swarm.TaskDefaults': 'LogDriver? *swarm.Driver',
  'swarm.EncryptionConfig': 'AutoLockManagers bool',
  'swarm.SecretSpec': '...swarm.Annotations, Data? []byte, Driver? *swarm.Driver, Templating? *swarm.Driver',
  'swarm.ConfigSpec': '...swarm.Annotations, Data? []byte, Templating? *swarm.Driver',
  'network.IPAM': 'Driver string, Options map[string]string, Config []network.IPAMConfig',
  'network.IPAMConfig':
    'Subnet? string, IPRange? string, Gateway? string, AuxAddress?(AuxiliaryAddresses) map[string]string',
  'network.ConfigReference': 'Network string',
  'network.EndpointSettings':
    'IPAMConfig *network.EndpointIPAMConfig, Links []string, Aliases []string, MacAddress string, DriverOpts map[string]string, GwPriority int, NetworkID string, EndpointID string, Gateway string, IPAddress string, IPPrefixLen int, IPv6Gateway string, GlobalIPv6Address string, GlobalIPv6PrefixLen int, DNSNames []string',
  'network.EndpointIPAMConfig': 'IPv4Address? string, IPv6Address? string, LinkLocalIPs? []string',
  'container.Config':
    'Hostname string, Domainname string, User string, AttachStdin bool, AttachStdout bool, AttachStderr bool, ExposedPorts? nat.PortSet, Tty bool, OpenStdin bool, StdinOnce bool, Env []string, Cmd strslice.StrSlice, Healthcheck? *container.HealthConfig, ArgsEscaped? bool, Image string, Volumes map[string]struct, WorkingDir string, Entrypoint strslice.StrSlice, NetworkDisabled? bool, MacAddress? string, OnBuild []string, Labels map[string]string, StopSignal? string, StopTimeout? *int, Shell? strslice.StrSlice',
  'container.LogConfig': 'Type string, Config map[string]string',
  'container.RestartPolicy': 'Name container.RestartPolicyMode, MaximumRetryCount int',
  'units.Ulimit': 'Name string, Hard int64, Soft int64',
  'swarm.ContainerSpec':
    'Image? string, Labels? map[string]string, Command? []string, Args? []string, Hostname? string, Env? []string, Dir? string, User? string, Groups? []string, Privileges? *swarm.Privileges, Init? *bool, StopSignal? string, TTY? bool, OpenStdin? bool, ReadOnly? bool, Mounts? []mount.Mount, StopGracePeriod? *time.Duration, Healthcheck? *container.HealthConfig, Hosts? []string, DNSConfig? *swarm.DNSConfig, Secrets? []*swarm.SecretReference, Configs? []*swarm.ConfigReference, Isolation? container.Isolation, Sysctls? map[string]string, CapabilityAdd? []string, CapabilityDrop? []string, Ulimits? []*units.Ulimit, OomScoreAdj? int64',
  'mount.Mount':
    'Type? mount.Type, Source? string, Target? string, ReadOnly? bool, Consistency? mount.Consistency, BindOptions? *mount.BindOptions, VolumeOptions? *mount.VolumeOptions, ImageOptions? *mount.ImageOptions, TmpfsOptions? *mount.TmpfsOptions, ClusterOptions? *mount.ClusterOptions',
  'container.HostConfig':
    'Binds []string, ContainerIDFile string, LogConfig container.LogConfig, NetworkMode container.NetworkMode, PortBindings nat.PortMap, RestartPolicy container.RestartPolicy, AutoRemove bool, VolumeDriver string, VolumesFrom []string, ConsoleSize [2]uint, Annotations? map[string]string, CapAdd strslice.StrSlice, CapDrop strslice.StrSlice, CgroupnsMode container.CgroupnsMode, DNS(Dns) []string, DNSOptions(DnsOptions) []string, DNSSearch(DnsSearch) []string, ExtraHosts []string, GroupAdd []string, IpcMode container.IpcMode, Cgroup container.CgroupSpec, Links []string, OomScoreAdj int, PidMode container.PidMode, Privileged bool, PublishAllPorts bool, ReadonlyRootfs bool, SecurityOpt []string, StorageOpt? map[string]string, Tmpfs? map[string]string, UTSMode container.UTSMode, UsernsMode container.UsernsMode, ShmSize int64, Sysctls? map[string]string, Runtime? string, Isolation container.Isolation, ...container.Resources, Mounts? []mount.Mount, MaskedPaths []string, ReadonlyPaths []string, Init? *bool',
  'container.Resources':
    'CPUShares(CpuShares) int64, Memory int64, NanoCPUs(NanoCpus) int64, CgroupParent string, BlkioWeight uint16, BlkioWeightDevice []*blkiodev.WeightDevice, BlkioDeviceReadBps []*blkiodev.ThrottleDevice, BlkioDeviceWriteBps []*blkiodev.ThrottleDevice, BlkioDeviceReadIOps []*blkiodev.ThrottleDevice, BlkioDeviceWriteIOps []*blkiodev.ThrottleDevice, CPUPeriod(CpuPeriod) int64, CPUQuota(CpuQuota) int64, CPURealtimePeriod(CpuRealtimePeriod) int64, CPURealtimeRuntime(CpuRealtimeRuntime) int64, CpusetCpus string, CpusetMems string, Devices []container.DeviceMapping, DeviceCgroupRules []string, DeviceRequests []container.DeviceRequest, KernelMemory? int64, KernelMemoryTCP? int64, MemoryReservation int64, MemorySwap int64, MemorySwappiness *int64, OomKillDisable *bool, PidsLimit *int64, Ulimits []*units.Ulimit, CPUCount(CpuCount) int64, CPUPercent(CpuPercent) int64, IOMaximumIOps uint64, IOMaximumBandwidth uint64',
  'mount.ImageOptions': 'Subpath? string',
  'nat.PortBinding': 'HostIP(HostIp) string, HostPort string',
  'blkiodev.WeightDevice': 'Path string, Weight uint16',
  'blkiodev.ThrottleDevice': 'Path string, Rate uint64',
  'container.DeviceMapping': 'PathOnHost string, PathInContainer string, CgroupPermissions string',
  'container.DeviceRequest':
    'Driver string, Count int, DeviceIDs []string, Capabilities [][]string, Options map[string]string',
  'swarm.GlobalService': '',
  'swarm.GlobalJob': '',
  'swarm.ConfigReferenceRuntimeTarget': '',
  'container.HealthConfig':
    'Test? []string, Interval? time.Duration, Timeout? time.Duration, StartPeriod? time.Duration, StartInterval? time.Duration, Retries? int',
  'container.CgroupSpec': '= string',
  'container.CgroupnsMode': '= string',
  'container.IpcMode': '= string',
  'container.Isolation': '= string',
  'container.NetworkMode': '= string',
  'container.PidMode': '= string',
  'container.RestartPolicyMode': '= string',
  'container.UTSMode': '= string',
  'container.UsernsMode': '= string',
  'mount.Consistency': '= string',
  'mount.Propagation': '= string',
  'mount.Type': '= string',
  'swarm.AppArmorMode': '= string',
  'swarm.ExternalCAProtocol': '= string',
  'swarm.NodeAvailability': '= string',
  'swarm.NodeRole': '= string',
  'swarm.PortConfigProtocol': '= string',
  'swarm.PortConfigPublishMode': '= string',
  'swarm.ResolutionMode': '= string',
  'swarm.RestartPolicyCondition': '= string',
  'swarm.RuntimeType': '= string',
  'swarm.SeccompMode': '= string',
  'nat.PortMap': '= map[nat.Port][]nat.PortBinding',
  'nat.Port': '= string',
  'nat.PortSet': '= map[nat.Port]struct',
} as const;

export interface GoField {
  /** The field's name in Go. An embedded struct has its type's name. */
  readonly name: string;
  /** The field's name in JSON. Empty for an embedded struct, whose fields are inlined. */
  readonly json: string;
  readonly optional: boolean;
  readonly embedded: boolean;
  readonly type: string;
}

/** Parses a struct's field list in the notation of `sharedTypes`. */
export function goFields(text: string): readonly GoField[] {
  return text.split(', ').flatMap((field): GoField[] => {
    const [, embedded, name = '', optional, json, type = ''] =
      /^(?:(\.\.\.)|(\w+)(\?)?(?:\(([^)]*)\))? )(.+)$/.exec(field) ?? [];
    if (type === '') return [];
    if (embedded) return [{ name: type.split('.').at(-1)!, json: '', optional: false, embedded: true, type }];
    return [{ name, json: json ?? name, optional: optional !== undefined, embedded: false, type }];
  });
}
