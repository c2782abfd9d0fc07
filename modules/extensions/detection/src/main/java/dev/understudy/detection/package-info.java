/**
 * Start here: {@link FailureDetector}, {@link FixedTimeout}, {@link PhiAccrual}, {@link Observers},
 * {@link HealthMessage}, {@link HealthChecker}, {@link Server}.
 *
 * <p><b>Problem.</b> A crashed process sends nothing, and neither does a slow one or one behind a
 * broken switch. No observer can tell them apart. A failover that starts too early moves a healthy
 * leader; one that starts too late is an outage.
 *
 * <p><b>Idea.</b> A failure detector turns silence into a suspicion, which may be wrong and can be
 * withdrawn. A longer timeout makes fewer mistakes and detects later. Several observers in
 * different places remove the mistakes that only one of them makes.
 *
 * <p><b>Promises.</b>
 *
 * <ul>
 *   <li>F1 A crashed process is suspected within a time that follows from the settings.
 *   <li>F2 The level of suspicion never falls during a silence.
 *   <li>F3 A pause that the settings allow for is not suspicious.
 *   <li>F4 The next heartbeat withdraws a suspicion.
 *   <li>F5 A suspicion is no proof. Before you act on it, ask several observers, and give every
 *       command an epoch, because all of them may be wrong.
 * </ul>
 *
 * <p><b>Source.</b> Chandra and Toueg, "Unreliable Failure Detectors for Reliable Distributed
 * Systems" (1996); Hayashibara et al., "The φ Accrual Failure Detector" (2004).
 *
 * <p><b>Left out.</b> Gossip between the observers (SWIM).
 */
package dev.understudy.detection;
