/** How a drill is judged. The module {@code experiments} shares it. */
package dev.understudy.failover.internal;
