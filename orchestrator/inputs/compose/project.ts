/** A user's Compose project, in the long syntax that `docker compose config` writes. Only the fields that Gameday reads are typed. */

type Texts = Readonly<Record<string, string>>;

export interface ComposeProject {
  readonly name: string;
  readonly services: Readonly<Record<string, Service>>;
  readonly networks?: Readonly<Record<string, Network | null>>;
  readonly volumes?: Readonly<Record<string, { readonly external?: boolean } | null>>;
}

export interface Network {
  readonly name?: string | undefined;
  readonly internal?: boolean | undefined;
  readonly external?: boolean;
  readonly labels?: Texts;
}

export interface Service {
  readonly image?: string;
  readonly pull_policy?: string;
  readonly build?: {
    readonly context?: string;
    readonly dockerfile?: string;
    readonly dockerfile_inline?: string;
    readonly args?: Readonly<Record<string, string | null>>;
    readonly tags?: readonly string[];
    readonly additional_contexts?: Texts;
  };
  readonly command?: readonly string[] | null;
  readonly entrypoint?: readonly string[] | null;
  readonly container_name?: string;
  readonly hostname?: string;
  readonly profiles?: readonly string[];
  readonly scale?: number;
  readonly deploy?: { readonly replicas?: number };
  readonly ports?: readonly Port[];
  readonly expose?: readonly string[];
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly labels?: Texts;
  readonly depends_on?: Readonly<Record<string, { readonly condition?: string }>>;
  readonly restart?: string;
  readonly links?: readonly string[];
  readonly healthcheck?: { readonly test?: readonly string[] };
  readonly volumes?: readonly Mount[];
  readonly volumes_from?: readonly string[];
  readonly networks?: Readonly<Record<string, { readonly aliases?: readonly string[] } | null>>;
  readonly network_mode?: string;
  readonly pid?: string;
  readonly use_api_socket?: boolean;
  /** A program that makes the service outside Docker, such as in a cloud. */
  readonly provider?: object;
}

export interface Port {
  readonly target: number;
  /** A port, or a range such as `8080-8082`. */
  readonly published?: string;
  readonly host_ip?: string;
  readonly protocol?: string;
}

export interface Mount {
  readonly type: string;
  /** An absolute path for a bind mount, a key of `volumes` for a volume. */
  readonly source?: string;
  readonly target: string;
  readonly read_only?: boolean;
}
