/** The trees and comparisons behind this lesson, and what a live picture needs from it. It is no part of the API. */
package dev.understudy.crdt.internal;
