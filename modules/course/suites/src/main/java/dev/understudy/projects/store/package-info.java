/** What judges project P1, a linearizable replicated store of any design. */
package dev.understudy.projects.store;
