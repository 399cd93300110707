/**
 * A position in a list of a scenario, a plan or a state. Plain numbers are assignable to every index type, so scenarios
 * and users' protocols do not need these types. A `NodeIndex` is not assignable to a `ServiceIndex`.
 */
type Index<Of extends string> = number & { readonly placeAmong?: Of }

/** Index of a node. As an endpoint of a link, -1 stands for the clients. */
export type NodeIndex = Index<'nodes'>
export type DomainIndex = Index<'domains'>
/** Index of a fault source. */
export type SourceIndex = Index<'sources'>
export type ServiceIndex = Index<'services'>
/** Index of a member within its service or watch. */
export type MemberIndex = Index<'members'>
export type ProcessIndex = Index<'processes'>
export type WatchIndex = Index<'watches'>
/** Index of a pair of observer and member within a watch. */
export type PairIndex = Index<'pairs'>
export type WorkloadIndex = Index<'workloads'>
export type RequestIndex = Index<'requests'>
export type OperationIndex = Index<'operations'>
export type GroupIndex = Index<'groups'>
/** Index of a channel. The channel of a service has the same number as the service. */
export type ChannelIndex = Index<'channels' | 'services'>
