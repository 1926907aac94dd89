/** The minor version of Kubernetes that `FIELDS` describes. It also has all fields of the earlier supported versions. */
export const FIELDS_MINOR = 35;

/** The paths of KubeletConfiguration's values, from k8s.io/kubelet/config/v1beta1. A table with free keys is one value. */
export const FIELDS: readonly string[] = `
  address allowedUnsafeSysctls apiVersion authentication.anonymous.enabled authentication.webhook.cacheTTL
  authentication.webhook.enabled authentication.x509.clientCAFile authorization.mode
  authorization.webhook.cacheAuthorizedTTL authorization.webhook.cacheUnauthorizedTTL cgroupDriver cgroupRoot
  cgroupsPerQOS clusterDNS clusterDomain configMapAndSecretChangeDetectionStrategy containerLogMaxFiles
  containerLogMaxSize containerLogMaxWorkers containerLogMonitorInterval containerRuntimeEndpoint contentType
  cpuCFSQuota cpuCFSQuotaPeriod cpuManagerPolicy cpuManagerPolicyOptions cpuManagerReconcilePeriod
  crashLoopBackOff.maxContainerRestartPeriod enableContentionProfiling enableControllerAttachDetach
  enableDebugFlagsHandler enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler
  enableSystemLogQuery enforceNodeAllocatable eventBurst eventRecordQPS evictionHard evictionMaxPodGracePeriod
  evictionMinimumReclaim evictionPressureTransitionPeriod evictionSoft evictionSoftGracePeriod failCgroupV1 failSwapOn
  featureGates fileCheckFrequency hairpinMode healthzBindAddress healthzPort httpCheckFrequency
  imageGCHighThresholdPercent imageGCLowThresholdPercent imageMaximumGCAge imageMinimumGCAge
  imagePullCredentialsVerificationPolicy imageServiceEndpoint iptablesDropBit iptablesMasqueradeBit
  kernelMemcgNotification kind kubeAPIBurst kubeAPIQPS kubeReserved kubeReservedCgroup kubeletCgroups
  localStorageCapacityIsolation logging.flushFrequency logging.format logging.options.json.infoBufferSize
  logging.options.json.splitStream logging.options.text.infoBufferSize logging.options.text.splitStream
  logging.verbosity logging.vmodule.filePattern logging.vmodule.verbosity makeIPTablesUtilChains maxOpenFiles
  maxParallelImagePulls maxPods memoryManagerPolicy memorySwap.swapBehavior memoryThrottlingFactor
  mergeDefaultEvictionSettings nodeLeaseDurationSeconds nodeStatusMaxImages nodeStatusReportFrequency
  nodeStatusUpdateFrequency oomScoreAdj podCIDR podLogsDir podPidsLimit podsPerCore port
  preloadedImagesVerificationAllowlist protectKernelDefaults providerID qosReserved readOnlyPort registerNode
  registerWithTaints.effect registerWithTaints.key registerWithTaints.timeAdded registerWithTaints.value registryBurst
  registryPullQPS reservedMemory.limits reservedMemory.numaNode reservedSystemCPUs resolvConf rotateCertificates
  runOnce runtimeRequestTimeout seccompDefault serializeImagePulls serverTLSBootstrap showHiddenMetricsForVersion
  shutdownGracePeriod shutdownGracePeriodByPodPriority.priority
  shutdownGracePeriodByPodPriority.shutdownGracePeriodSeconds shutdownGracePeriodCriticalPods singleProcessOOMKill
  staticPodPath staticPodURL staticPodURLHeader streamingConnectionIdleTimeout syncFrequency systemCgroups
  systemReserved systemReservedCgroup tlsCertFile tlsCipherSuites tlsMinVersion tlsPrivateKeyFile
  topologyManagerPolicy topologyManagerPolicyOptions topologyManagerScope tracing.endpoint
  tracing.samplingRatePerMillion userNamespaces.idsPerPod volumePluginDir volumeStatsAggPeriod
`
  .trim()
  .split(/\s+/);
