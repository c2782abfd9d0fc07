/** Observers of a server under chaos, and the judge of every answer that a detector gives. */
package dev.understudy.zoo.detection.chaos;
