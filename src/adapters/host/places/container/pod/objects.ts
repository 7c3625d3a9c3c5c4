/** The fields of Kubernetes' objects that quorate reads. Types only. */
import type { LivenessProbe } from "../../liveness-probe.ts";

export interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly generation?: number;
  readonly deletionTimestamp?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly { readonly kind: string; readonly name: string; readonly controller?: boolean }[];
}

export interface Pod {
  readonly metadata: Metadata;
  readonly spec: PodSpec;
  readonly status?: {
    readonly observedGeneration?: number;
    readonly phase?: string;
    readonly reason?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
    readonly message?: string;
    readonly podIP?: string;
    readonly hostIP?: string;
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

export interface PodSpec {
  readonly containers: readonly PodContainer[];
  readonly volumes?: readonly Volume[];
  readonly hostname?: string;
  readonly subdomain?: string;
  readonly nodeName?: string;
  readonly nodeSelector?: Readonly<Record<string, string>>;
  readonly tolerations?: readonly object[];
  readonly affinity?: {
    readonly nodeAffinity?: { readonly preferredDuringSchedulingIgnoredDuringExecution?: readonly object[] };
  };
  readonly serviceAccountName?: string;
  readonly imagePullSecrets?: readonly object[];
  readonly securityContext?: SecurityContext;
}

export interface SecurityContext {
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
  readonly privileged?: boolean;
  readonly seLinuxOptions?: { readonly type?: string; readonly level?: string };
}

export interface PodContainer {
  readonly name: string;
  readonly image: string;
  readonly imagePullPolicy?: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly workingDir?: string;
  readonly env?: readonly Variable[];
  readonly envFrom?: readonly { readonly prefix?: string; readonly configMapRef?: Named; readonly secretRef?: Named }[];
  readonly volumeMounts?: readonly VolumeMount[];
  readonly resources?: { readonly limits?: { readonly cpu?: string; readonly memory?: string } };
  readonly livenessProbe?: LivenessProbe;
  readonly readinessProbe?: ProbeTimes;
  readonly startupProbe?: ProbeTimes;
  readonly lifecycle?: { readonly preStop?: Hook };
  readonly securityContext?: SecurityContext;
}

export interface ProbeTimes {
  readonly initialDelaySeconds?: number;
  readonly periodSeconds?: number;
  readonly successThreshold?: number;
}

export interface Hook {
  readonly exec?: { readonly command?: readonly string[] };
  readonly sleep?: object;
}

export interface Named {
  readonly name: string;
}

export interface Variable extends Named {
  readonly value?: string;
  readonly valueFrom?: {
    readonly fieldRef?: { readonly fieldPath: string };
    readonly configMapKeyRef?: Named & { readonly key: string };
    readonly secretKeyRef?: Named & { readonly key: string };
  };
}

export interface VolumeMount extends Named {
  readonly mountPath: string;
  readonly subPath?: string;
  readonly subPathExpr?: string;
  readonly readOnly?: boolean;
}

export interface KeyFiles {
  /** Absent: each key is a file of its name. */
  readonly items?: readonly { readonly key: string; readonly path: string }[];
}

export interface KeySources {
  readonly configMap?: Named & KeyFiles;
  /** In a projection, `name` stands for `secretName`. */
  readonly secret?: Partial<Named> & { readonly secretName?: string } & KeyFiles;
}

export interface Volume extends Named, KeySources {
  readonly persistentVolumeClaim?: { readonly claimName: string };
  readonly hostPath?: object;
  readonly emptyDir?: object;
  readonly ephemeral?: object;
  readonly projected?: { readonly sources?: readonly KeySources[] };
}

export interface Termination {
  readonly exitCode: number;
  readonly reason?: string;
  readonly startedAt?: string;
  readonly finishedAt?: string;
}

export interface ContainerStatus extends Named {
  readonly restartCount: number;
  readonly ready?: boolean;
  /** Its startup probe has passed. */
  readonly started?: boolean;
  readonly imageID?: string;
  readonly state?: {
    readonly running?: { readonly startedAt?: string };
    readonly waiting?: { readonly reason?: string; readonly message?: string };
    readonly terminated?: Termination;
  };
  readonly lastState?: { readonly terminated?: Termination };
  readonly user?: { readonly linux?: { readonly uid: number; readonly gid: number } };
}

export interface StatefulSet {
  readonly metadata: Metadata;
  readonly spec: {
    readonly replicas?: number;
    readonly serviceName?: string;
    readonly podManagementPolicy?: string;
    readonly updateStrategy?: { readonly type?: string; readonly rollingUpdate?: { readonly partition?: number } };
    readonly ordinals?: { readonly start?: number };
    readonly template: { readonly metadata?: Partial<Metadata>; readonly spec: PodSpec };
    readonly volumeClaimTemplates?: readonly { readonly metadata: Named }[];
  };
  readonly status?: { readonly currentRevision?: string; readonly updateRevision?: string };
}

export interface ServiceObject {
  readonly spec: { readonly clusterIP?: string; readonly publishNotReadyAddresses?: boolean };
}

export interface KubernetesEvent {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTimestamp?: string | null;
  readonly eventTime?: string | null;
  readonly involvedObject: Named & { readonly kind?: string };
}
