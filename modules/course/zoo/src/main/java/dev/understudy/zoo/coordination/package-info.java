/** The broken twins of this lesson. */
package dev.understudy.zoo.coordination;
