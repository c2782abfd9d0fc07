/** What judges exercise 09 and our own class alike. */
package dev.understudy.detection.suite;
