/** Failure detectors without one of their rules. */
package dev.understudy.zoo.detection;
