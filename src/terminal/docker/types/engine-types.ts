import { sharedTypes } from '../../../api/go-types';

/** The Go types into which the docker CLI decodes responses. Templates see these fields, not the JSON's. */
export const engineTypes = {
  ...sharedTypes,
  'dockerspec.HealthcheckConfig': sharedTypes['container.HealthConfig'],
  'swarm.Service':
    'ID string, ...swarm.Meta, Spec? swarm.ServiceSpec, PreviousSpec? *swarm.ServiceSpec, Endpoint? swarm.Endpoint, UpdateStatus? *swarm.UpdateStatus, ServiceStatus? *swarm.ServiceStatus, JobStatus? *swarm.JobStatus',
  'swarm.Meta': 'Version? swarm.Version, CreatedAt? time.Time, UpdatedAt? time.Time',
  'swarm.Version': 'Index? uint64',
  'swarm.Endpoint': 'Spec? swarm.EndpointSpec, Ports? []swarm.PortConfig, VirtualIPs? []swarm.EndpointVirtualIP',
  'swarm.EndpointVirtualIP': 'NetworkID? string, Addr? string',
  'swarm.UpdateStatus': 'State? swarm.UpdateState, StartedAt? *time.Time, CompletedAt? *time.Time, Message? string',
  'swarm.ServiceStatus': 'RunningTasks uint64, DesiredTasks uint64, CompletedTasks uint64',
  'swarm.JobStatus': 'JobIteration swarm.Version, LastExecution? time.Time',
  'swarm.Node':
    'ID string, ...swarm.Meta, Spec? swarm.NodeSpec, Description? swarm.NodeDescription, Status? swarm.NodeStatus, ManagerStatus? *swarm.ManagerStatus',
  'swarm.NodeDescription':
    'Hostname? string, Platform? swarm.Platform, Resources? swarm.Resources, Engine? swarm.EngineDescription, TLSInfo? swarm.TLSInfo, CSIInfo? []swarm.NodeCSIInfo',
  'swarm.EngineDescription': 'EngineVersion? string, Labels? map[string]string, Plugins? []swarm.PluginDescription',
  'swarm.PluginDescription': 'Type? string, Name? string',
  'swarm.TLSInfo': 'TrustRoot? string, CertIssuerSubject? []byte, CertIssuerPublicKey? []byte',
  'swarm.NodeCSIInfo':
    'PluginName? string, NodeID? string, MaxVolumesPerNode? int64, AccessibleTopology? *swarm.Topology',
  'swarm.Topology': 'Segments? map[string]string',
  'swarm.NodeStatus': 'State? swarm.NodeState, Message? string, Addr? string',
  'swarm.ManagerStatus': 'Leader? bool, Reachability? swarm.Reachability, Addr? string',
  'swarm.Task':
    'ID string, ...swarm.Meta, ...swarm.Annotations, Spec? swarm.TaskSpec, ServiceID? string, Slot? int, NodeID? string, Status? swarm.TaskStatus, DesiredState? swarm.TaskState, NetworksAttachments? []swarm.NetworkAttachment, GenericResources? []swarm.GenericResource, JobIteration? *swarm.Version, Volumes []swarm.VolumeAttachment',
  'swarm.TaskStatus':
    'Timestamp? time.Time, State? swarm.TaskState, Message? string, Err? string, ContainerStatus? *swarm.ContainerStatus, PortStatus? swarm.PortStatus',
  'swarm.ContainerStatus': 'ContainerID string, PID int, ExitCode int',
  'swarm.PortStatus': 'Ports? []swarm.PortConfig',
  'swarm.NetworkAttachment': 'Network? swarm.Network, Addresses? []string',
  'swarm.Network':
    'ID string, ...swarm.Meta, Spec? swarm.NetworkSpec, DriverState? swarm.Driver, IPAMOptions? *swarm.IPAMOptions',
  'swarm.NetworkSpec':
    '...swarm.Annotations, DriverConfiguration? *swarm.Driver, IPv6Enabled? bool, Internal? bool, Attachable? bool, Ingress? bool, IPAMOptions? *swarm.IPAMOptions, ConfigFrom? *network.ConfigReference, Scope? string',
  'swarm.IPAMOptions': 'Driver? swarm.Driver, Configs? []swarm.IPAMConfig',
  'swarm.IPAMConfig': 'Subnet? string, Range? string, Gateway? string',
  'swarm.VolumeAttachment': 'ID? string, Source? string, Target? string',
  'swarm.Secret': 'ID string, ...swarm.Meta, Spec swarm.SecretSpec',
  'swarm.Config': 'ID string, ...swarm.Meta, Spec swarm.ConfigSpec',
  'swarm.Swarm': '...swarm.ClusterInfo, JoinTokens swarm.JoinTokens',
  'swarm.ClusterInfo':
    'ID string, ...swarm.Meta, Spec swarm.Spec, TLSInfo swarm.TLSInfo, RootRotationInProgress bool, DefaultAddrPool []string, SubnetSize uint32, DataPathPort uint32',
  'swarm.JoinTokens': 'Worker string, Manager string',
  'network.Status': 'IPAM network.IPAMStatus',
  'network.IPAMStatus': 'Subnets map[string]network.SubnetStatus',
  'network.SubnetStatus': 'IPsInUse uint64, DynamicIPsAvailable uint64',
  'network.Inspect':
    'Name string, ID(Id) string, Created time.Time, Scope string, Driver string, EnableIPv4 bool, EnableIPv6 bool, IPAM network.IPAM, Internal bool, Attachable bool, Ingress bool, ConfigFrom network.ConfigReference, ConfigOnly bool, Containers map[string]network.EndpointResource, Options map[string]string, Labels map[string]string, Peers? []network.PeerInfo, Services? map[string]network.ServiceInfo, Status? *network.Status',
  'network.EndpointResource':
    'Name string, EndpointID string, MacAddress string, IPv4Address string, IPv6Address string',
  'network.PeerInfo': 'Name string, IP string',
  'network.ServiceInfo': 'VIP string, Ports []string, LocalLBIndex int, Tasks []network.Task',
  'network.Task': 'Name string, EndpointID string, EndpointIP string, Info map[string]string',
  'volume.Volume':
    'ClusterVolume? *volume.ClusterVolume, CreatedAt? string, Driver string, Labels map[string]string, Mountpoint string, Name string, Options map[string]string, Scope string, Status? map[string]any, UsageData? *volume.UsageData',
  'volume.ClusterVolume':
    'ID string, ...swarm.Meta, Spec volume.ClusterVolumeSpec, PublishStatus? []*volume.PublishStatus, Info? *volume.Info',
  'volume.ClusterVolumeSpec':
    'Group? string, AccessMode? *volume.AccessMode, AccessibilityRequirements? *volume.TopologyRequirement, CapacityRange? *volume.CapacityRange, Secrets? []volume.Secret, Availability? volume.Availability',
  'volume.AccessMode':
    'Scope? volume.Scope, Sharing? volume.SharingMode, MountVolume? *volume.TypeMount, BlockVolume? *volume.TypeBlock',
  'volume.TypeMount': 'FsType? string, MountFlags? []string',
  'volume.TopologyRequirement': 'Requisite? []volume.Topology, Preferred? []volume.Topology',
  'volume.Topology': 'Segments? map[string]string',
  'volume.CapacityRange': 'RequiredBytes int64, LimitBytes int64',
  'volume.Secret': 'Key string, Secret string',
  'volume.PublishStatus': 'NodeID? string, State? volume.PublishState, PublishContext? map[string]string',
  'volume.Info':
    'CapacityBytes? int64, VolumeContext? map[string]string, VolumeID? string, AccessibleTopology? []volume.Topology',
  'volume.UsageData': 'RefCount int64, Size int64',
  'container.InspectResponse':
    '...*container.ContainerJSONBase, Mounts []container.MountPoint, Config *container.Config, NetworkSettings *container.NetworkSettings, ImageManifestDescriptor? *ocispec.Descriptor',
  'container.ContainerJSONBase':
    'ID(Id) string, Created string, Path string, Args []string, State *container.State, Image string, ResolvConfPath string, HostnamePath string, HostsPath string, LogPath string, Name string, RestartCount int, Driver string, Platform string, MountLabel string, ProcessLabel string, AppArmorProfile string, ExecIDs []string, HostConfig *container.HostConfig, GraphDriver storage.DriverData, SizeRw? *int64, SizeRootFs? *int64',
  'container.State':
    'Status container.ContainerState, Running bool, Paused bool, Restarting bool, OOMKilled bool, Dead bool, Pid int, ExitCode int, Error string, StartedAt string, FinishedAt string, Health? *container.Health',
  'container.Health': 'Status container.HealthStatus, FailingStreak int, Log []*container.HealthcheckResult',
  'container.HealthcheckResult': 'Start time.Time, End time.Time, ExitCode int, Output string',
  'storage.DriverData': 'Data map[string]string, Name string',
  'container.MountPoint':
    'Type? mount.Type, Name? string, Source string, Destination string, Driver? string, Mode string, RW bool, Propagation mount.Propagation',
  'container.NetworkSettings':
    '...container.NetworkSettingsBase, ...container.DefaultNetworkSettings, Networks map[string]*network.EndpointSettings',
  'container.NetworkSettingsBase':
    'Bridge string, SandboxID string, SandboxKey string, Ports nat.PortMap, HairpinMode bool, LinkLocalIPv6Address string, LinkLocalIPv6PrefixLen int, SecondaryIPAddresses []network.Address, SecondaryIPv6Addresses []network.Address',
  'network.Address': 'Addr string, PrefixLen int',
  'container.DefaultNetworkSettings':
    'EndpointID string, Gateway string, GlobalIPv6Address string, GlobalIPv6PrefixLen int, IPAddress string, IPPrefixLen int, IPv6Gateway string, MacAddress string',
  'ocispec.Descriptor':
    'MediaType(mediaType) string, Digest(digest) digest.Digest, Size(size) int64, URLs?(urls) []string, Annotations?(annotations) map[string]string, Data?(data) []byte, Platform?(platform) *ocispec.Platform, ArtifactType?(artifactType) string',
  'ocispec.Platform':
    'Architecture(architecture) string, OS(os) string, OSVersion?(os.version) string, OSFeatures?(os.features) []string, Variant?(variant) string',
  'image.InspectResponse':
    'ID(Id) string, RepoTags []string, RepoDigests []string, Parent string, Comment string, Created? string, Container? string, ContainerConfig? *container.Config, DockerVersion string, Author string, Config *dockerspec.DockerOCIImageConfig, Architecture string, Variant? string, Os string, OsVersion? string, Size int64, VirtualSize? int64, GraphDriver storage.DriverData, RootFS image.RootFS, Metadata image.Metadata, Descriptor? *ocispec.Descriptor, Manifests? []image.ManifestSummary',
  'dockerspec.DockerOCIImageConfig': '...ocispec.ImageConfig, ...dockerspec.DockerOCIImageConfigExt',
  'ocispec.ImageConfig':
    'User? string, ExposedPorts? map[string]struct, Env? []string, Entrypoint? []string, Cmd? []string, Volumes? map[string]struct, WorkingDir? string, Labels? map[string]string, StopSignal? string, ArgsEscaped? bool',
  'dockerspec.DockerOCIImageConfigExt':
    'Healthcheck? *dockerspec.HealthcheckConfig, OnBuild? []string, Shell? []string',
  'image.RootFS': 'Type? string, Layers? []string',
  'image.Metadata': 'LastTagTime? time.Time',
  'image.ManifestSummary':
    'ID string, Descriptor ocispec.Descriptor, Available bool, Size image.ManifestSize, Kind image.ManifestKind, ImageData? *image.ImageProperties, AttestationData? *image.AttestationProperties',
  'image.ImageProperties': 'Platform ocispec.Platform, Size image.UnpackedSize, Containers []string',
  'image.AttestationProperties': 'For digest.Digest',
  'system.Info':
    'ID string, Containers int, ContainersRunning int, ContainersPaused int, ContainersStopped int, Images int, Driver string, DriverStatus [][2]string, SystemStatus? [][2]string, Plugins system.PluginsInfo, MemoryLimit bool, SwapLimit bool, KernelMemory? bool, KernelMemoryTCP? bool, CPUCfsPeriod(CpuCfsPeriod) bool, CPUCfsQuota(CpuCfsQuota) bool, CPUShares bool, CPUSet bool, PidsLimit bool, IPv4Forwarding bool, Debug bool, NFd int, OomKillDisable bool, NGoroutines int, SystemTime string, LoggingDriver string, CgroupDriver string, CgroupVersion? string, NEventsListener int, KernelVersion string, OperatingSystem string, OSVersion string, OSType string, Architecture string, IndexServerAddress string, RegistryConfig *registry.ServiceConfig, NCPU int, MemTotal int64, GenericResources []swarm.GenericResource, DockerRootDir string, HTTPProxy(HttpProxy) string, HTTPSProxy(HttpsProxy) string, NoProxy string, Name string, Labels []string, ExperimentalBuild bool, ServerVersion string, Runtimes map[string]system.RuntimeWithStatus, DefaultRuntime string, Swarm swarm.Info, LiveRestoreEnabled bool, Isolation container.Isolation, InitBinary string, ContainerdCommit system.Commit, RuncCommit system.Commit, InitCommit system.Commit, SecurityOptions []string, ProductLicense? string, DefaultAddressPools? []system.NetworkAddressPool, FirewallBackend? *system.FirewallInfo, CDISpecDirs []string, DiscoveredDevices? []system.DeviceInfo, Containerd? *system.ContainerdInfo, Warnings []string',
  'system.PluginsInfo': 'Volume []string, Network []string, Authorization []string, Log []string',
  'registry.ServiceConfig':
    'AllowNondistributableArtifactsCIDRs? []*registry.NetIPNet, AllowNondistributableArtifactsHostnames? []string, InsecureRegistryCIDRs []*registry.NetIPNet, IndexConfigs map[string]*registry.IndexInfo, Mirrors []string',
  'registry.IndexInfo': 'Name string, Mirrors []string, Secure bool, Official bool',
  'system.RuntimeWithStatus': '...system.Runtime, Status?(status) map[string]string',
  'system.Runtime':
    'Path?(path) string, Args?(runtimeArgs) []string, Type?(runtimeType) string, Options?(options) map[string]any',
  'swarm.Info':
    'NodeID string, NodeAddr string, LocalNodeState swarm.LocalNodeState, ControlAvailable bool, Error string, RemoteManagers []swarm.Peer, Nodes? int, Managers? int, Cluster? *swarm.ClusterInfo, Warnings? []string',
  'swarm.Peer': 'NodeID string, Addr string',
  'system.Commit': 'ID string, Expected? string',
  'system.NetworkAddressPool': 'Base string, Size int',
  'system.FirewallInfo': 'Driver string, Info? [][2]string',
  'system.DeviceInfo': 'Source string, ID string',
  'system.ContainerdInfo': 'Address? string, Namespaces system.ContainerdNamespaces',
  'system.ContainerdNamespaces': 'Containers string, Plugins string',
  'system.versionInfo': 'Client system.clientVersion, Server *types.Version',
  'system.clientVersion':
    'Platform? *system.platformInfo, Version? string, APIVersion?(ApiVersion) string, DefaultAPIVersion? string, GitCommit? string, GoVersion? string, Os? string, Arch? string, BuildTime? string, Context string',
  'system.platformInfo': 'Name? string',
  'system.clientInfo': 'Debug bool, ...system.clientVersion, Plugins []manager.Plugin, Warnings []string',
  'system.sparseInfo': 'ClientInfo? *system.clientInfo, ClientErrors? []string',
  'system.dockerInfo':
    '...*system.Info, ServerErrors? []string, UserName?(-) string, ClientInfo? *system.clientInfo, ClientErrors? []string',
  'manager.Plugin': 'Version? string, ShortDescription? string, Name? string',
  'types.Version':
    'Platform? types.Platform, Components? []types.ComponentVersion, Version string, APIVersion(ApiVersion) string, MinAPIVersion? string, GitCommit string, GoVersion string, Os string, Arch string, KernelVersion? string, Experimental? bool, BuildTime? string',
  'types.ComponentVersion': 'Name string, Version string, Details? map[string]string',
  'types.Plugin':
    'Config types.PluginConfig, Enabled bool, ID?(Id) string, Name string, PluginReference? string, Settings types.PluginSettings',
  'types.PluginConfig':
    'Args types.PluginConfigArgs, Description string, DockerVersion? string, Documentation string, Entrypoint []string, Env []types.PluginEnv, Interface types.PluginConfigInterface, IpcHost bool, Linux types.PluginConfigLinux, Mounts []types.PluginMount, Network types.PluginConfigNetwork, PidHost bool, PropagatedMount string, User? types.PluginConfigUser, WorkDir string, Rootfs?(rootfs) *types.PluginConfigRootfs',
  'types.PluginConfigArgs': 'Description string, Name string, Settable []string, Value []string',
  'types.PluginEnv': 'Description string, Name string, Settable []string, Value *string',
  'types.PluginConfigInterface': 'ProtocolScheme? string, Socket string, Types []types.PluginInterfaceType',
  'types.PluginInterfaceType': 'Capability string, Prefix string, Version string',
  'types.PluginConfigLinux': 'AllowAllDevices bool, Capabilities []string, Devices []types.PluginDevice',
  'types.PluginDevice': 'Description string, Name string, Path *string, Settable []string',
  'types.PluginMount':
    'Description string, Destination string, Name string, Options []string, Settable []string, Source *string, Type string',
  'types.PluginConfigNetwork': 'Type string',
  'types.PluginConfigUser': 'GID? uint32, UID? uint32',
  'types.PluginConfigRootfs': 'DiffIds(diff_ids) []string, Type?(type) string',
  'types.PluginSettings': 'Args []string, Devices []types.PluginDevice, Env []string, Mounts []types.PluginMount',
  'events.Message':
    'Status?(status) string, ID?(id) string, From?(from) string, Type events.Type, Action events.Action, Actor events.Actor, Scope?(scope) string, Time?(time) int64, TimeNano?(timeNano) int64',
  'events.Actor': 'ID string, Attributes map[string]string',
  'context.contextWithTLSListing': '...store.Metadata, TLSMaterial map[string][]string, Storage store.StorageInfo',
  'store.Metadata': 'Name string, Metadata any, Endpoints map[string]docker.EndpointMeta',
  'store.StorageInfo': 'MetadataPath string, TLSPath string',
  'docker.EndpointMeta': 'Host? string, SkipTLSVerify bool',
  'types.Platform': 'Name string',
  'image.ManifestSize': 'Content int64, Total int64',
  'image.UnpackedSize': 'Unpacked int64',
  'container.HealthConfig': '= dockerspec.HealthcheckConfig',
  'container.Ulimit': '= units.Ulimit',
  'swarm.UpdateState': '= string',
  'swarm.NodeState': '= string',
  'swarm.Reachability': '= string',
  'swarm.TaskState': '= string',
  'volume.Scope': '= string',
  'volume.SharingMode': '= string',
  'volume.TypeBlock': '= struct',
  'volume.Availability': '= string',
  'volume.PublishState': '= string',
  'container.ContainerState': '= string',
  'container.HealthStatus': '= string',
  'strslice.StrSlice': '= []string',
  'digest.Digest': '= string',
  'image.ManifestKind': '= string',
  'registry.NetIPNet': '= string',
  'swarm.LocalNodeState': '= string',
  'events.Type': '= string',
  'events.Action': '= string',
} as const;

/** The types that differ in CLI 29, which drops the fields that engines no longer send. */
export const newerTypes = {
  'container.ContainerJSONBase': engineTypes['container.ContainerJSONBase'].replace(
    'GraphDriver storage.DriverData',
    'GraphDriver? *storage.DriverData, Storage? *storage.Storage',
  ),
  'container.NetworkSettings':
    'SandboxID string, SandboxKey string, Ports nat.PortMap, Networks map[string]*network.EndpointSettings',
  'container.Config': engineTypes['container.Config'].replace('MacAddress? string, ', ''),
  'image.InspectResponse': engineTypes['image.InspectResponse']
    .replace('Parent string, Comment string', 'Comment? string')
    .replace('DockerVersion string, Author string', 'Author? string')
    .replace('GraphDriver storage.DriverData', 'GraphDriver? *storage.DriverData'),
  'storage.Storage': 'RootFS? *storage.RootFSStorage',
  'storage.RootFSStorage': 'Snapshot? *storage.RootFSStorageSnapshot',
  'storage.RootFSStorageSnapshot': 'Name? string',
};
