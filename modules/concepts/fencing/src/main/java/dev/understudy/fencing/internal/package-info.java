/** What a live picture needs from this lesson. It is no part of the API. */
package dev.understudy.fencing.internal;
