/**
 * What a lesson tells the pictures about its nodes. Its {@link Reporter} reads each node through an
 * {@link InspectedNode}, and describes it in a {@link NodeSummary}: its role, its log or its values. It also turns
 * the lesson's messages into {@link Notice}s. Nothing that a reporter does changes a run or its trace.
 *
 * <p>A node reports two things itself: a lease with a {@link LeaseNote}, and a power cut with a
 * {@link StonithReport}.
 */
package dev.understudy.cluster.live;
