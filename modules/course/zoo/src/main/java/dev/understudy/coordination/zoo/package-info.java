/** The broken twins of this lesson. */
package dev.understudy.coordination.zoo;
