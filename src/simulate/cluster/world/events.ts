/** The kinds of events, with the meaning of their target and numbers. */

/** Measuring begins. Fault sources start to age, and ledgers open. */
export const MEASURE = 1
/** A lifetime of fault source `target` ends, or one of its scheduled faults is due. */
export const STRIKE = 2
/** The current repair step of fault source `target` ends. */
export const STEP = 3
/** Node `target` has booted. */
export const BOOT = 4
/**
 * A message for process `target` from member `a`. The payload is the message. `b` is 1 when the message arrived earlier
 * and waited because the node was paused.
 */
export const MESSAGE = 5
/** Standing event of timer `a` of process `target`. `b` is the incarnation of the node. */
export const TIMER = 6
/** The disk has completed the sync with token `a` of process `target`. `b` is the incarnation of the node. */
export const SYNCED = 7
/** The process learns of a completed sync after a pause of its node. Numbers as in `SYNCED`. */
export const SYNC_SEEN = 8
/**
 * Standing deadline of the detector with which process `target` watches member `a`. `b` is the incarnation of the node.
 */
export const PEER_CHECK = 9
/** Member `a` of watch `target` sends its heartbeats. `b` is the incarnation of its node. */
export const HEARTBEAT = 10
/**
 * A heartbeat of pair `a` of watch `target` arrives at its observer. `b` is 1 when it arrived earlier and waited
 * because the node was paused.
 */
export const HEARD = 11
/** Standing deadline of the detector of pair `a` of watch `target`. `b` is the incarnation of the observer. */
export const WATCH = 12
/** A request of workload `target` is made. In a closed loop, `a` is its client. */
export const ARRIVAL = 13
/** Attempt `b` of request `target` reaches its member. */
export const REQUEST = 14
/** A member has finished the work for attempt `b` of request `target`. `a` encodes the member (`placeOf`). */
export const SERVED = 15
/** The answer to attempt `b` of request `target` reaches the caller. `a` is its code (`traffic/answers.ts`). */
export const RESPONSE = 16
/** The timeout of attempt `b` of request `target` expires. */
export const TIMEOUT = 17

/** Process `target` receives the clock reading `a` that it requested. `b` is the incarnation of the node. */
export const CLOCK = 18

/** The horizon is reached. This event keeps a run going in which only heartbeats are pending. */
export const END = 19

/** Checks whether group `target` is steady. A group that has been steady for long enough leaps. */
export const CHECK = 20

/** The pause of request `target` is over, unless it has sent another message since message `b`. */
export const ASK = 21

/** Operation `target` is due, or is retried. */
export const OPERATE = 22

/** The balancer of service `target` asked for a call at this time. */
export const BALANCER_CLOCK = 23

/** The connect timeout of attempt `b` of request `target` expires. */
export const CONNECT = 24

/** Request `target` with number `b` is retried after a delay: by its balancer, or by its client when `a` is 1. */
export const RETRY = 25

/**
 * The caller abandoned attempt `b` of request `target`, and its member is notified. `a` encodes the member (`placeOf`).
 */
export const CANCEL = 26

/** A call of stage `b` of calling job `target` is over. */
export const JOINED = 27

/** The next health check of member `a` of service `target` is due. */
export const CHECK_DUE = 40

/** Health check `b` reaches member `a` of service `target`. */
export const CHECKED = 41

/**
 * Member `a` of service `target` has finished the work for health check `b`. The payload is the incarnation in which it
 * began.
 */
export const CHECK_WORKED = 42

/**
 * The answer to a health check of member `a` of service `target` reaches the balancer. `b` is the number of the check,
 * negated when the connection was refused.
 */
export const CHECK_ANSWER = 43

/** A timeout of health check `b` of member `a` of service `target` expires. */
export const CHECK_TIMEOUT = 44

/** A load probe reaches member `a` of service `target`. */
export const PROBED = 45

/** The load report of member `a` of service `target` reaches the balancer that probed it. The payload is the report. */
export const PROBE_ANSWER = 46

/** The next step in the life of the processes of node `target` is due: a restart, an exit or a kill. */
export const SUPERVISE = 60

/** Process `target` learns that the machine of member `a` reset or refused a connection. `b` is its incarnation. */
export const REFUSAL = 61

/** Rolling restarts and replacements of members look at the world. */
export const CONTROL = 62

/** The controllers of Kubernetes look at the world. */
export const RECONCILE = 63

/** People of crew `target` take jobs, or arrive at them. */
export const DISPATCH = 64

/** A spare is delivered to stock `target`. */
export const DELIVERY = 65

/** Rules of pager `target` are evaluated, or its Alertmanager sends a notification. */
export const EVALUATE = 80

/** A detection, a promotion or a resynchronisation among the member services of service `target` is due. */
export const SWITCH = 70

/**
 * The member service that got attempt `b` of request `target` has answered or failed it. If replicas have yet to
 * answer, `a` is one more than the workload to that member.
 */
export const FORWARDED = 71

/** A service without nodes gives answer `a` to attempt `b` of request `target`. */
export const ANSWERED = 72

/** A person finishes the failover of service `target`. */
export const MANUAL_DONE = 73

/** The data of store `target` is back from its backup. */
export const RESTORED = 74

/** Request `target` has had no answer for the time of its `hedge`. */
export const HEDGE = 75

/** The member of connection `a` of workload `target` has been silent for the time of `dead-after`. */
export const CONNECTION_DEAD = 76

/** The failure of fault source `target` is announced. */
export const WARN = 84
/** A false alarm of the monitor of fault source `target` begins. */
export const FALSE_ALARM = 85
/** Such an alarm ends, unless a later one prolongs it. */
export const ALARM_ENDS = 86
/** Services act on the warnings of their members. */
export const PREVENT = 87

/** A replica of service `target` leaves the in-sync set, or has caught up. */
export const DATA_DUE = 100

/** Enough replicas have answered attempt `b` of request `target`. */
export const ROUND_DUE = 105
/** Attempt `b` of the read `target` reaches replica `a` of those that it asks. */
export const READ_ARRIVES = 106
/** The copy of a write to service `target` leaves for a replica, or arrives there. The payload is the copy. */
export const COPY_LEAVES = 107
export const COPY_ARRIVES = 108

/** Faults begin and end before all other events of the same microsecond. */
export const FAULTS_FIRST = -2
/** Crews choose among the jobs that all faults of the same microsecond have left. */
export const AFTER_FAULTS = -1
/** Events that waited for a paused node or a stalled disk run before events that arrive at the same microsecond. */
export const HELD_BACK = -1
/** Deadlines run after arrivals of the same microsecond, so that a message at the deadline is in time. */
export const ARRIVALS_FIRST = 1
/** Runs after all other events of the same microsecond. */
export const LAST = 127
