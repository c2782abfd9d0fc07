/** The stories of this lesson, with a leader and an operator as simple as they can be. */
package dev.understudy.fencing.scenario;
