/** The suite that judges the exercise "break it". */
package dev.understudy.museum.suite;
