/** A story about a blueprint's cluster, for virtual and real time. */
package dev.understudy.blueprint.scenario;
