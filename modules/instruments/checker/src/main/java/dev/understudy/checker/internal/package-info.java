/** What other modules of Understudy share with the checker. Internal: any release may change it. */
package dev.understudy.checker.internal;
