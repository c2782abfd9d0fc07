/** The stories of this lesson: a lock that changes hands, and an orchestrator without a person. */
package dev.understudy.coordination.scenario;
