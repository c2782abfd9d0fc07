/**
 * Start here: {@link Lessons}. It lists what each lesson offers: scenarios, subjects of chaos,
 * searches and broken twins. The tests prove that our checks catch each twin.
 *
 * <p><b>Problem.</b> A check that has never failed may be unable to fail. A chaos run that has
 * found nothing may not have tried anything relevant.
 *
 * <p><b>Idea.</b> A twin is a copy of one of our classes with exactly one rule removed. It runs
 * under the same chaos as the correct class, with the same seeds. The twin must break the promise
 * that the rule protects, and the correct class must break none. {@link
 * dev.understudy.chaos.hunt.Hunt} counts how many seeds that takes, from several first seeds, and
 * shrinks the run. A twin is a few lines of code in the package below this one that is named for its
 * lesson, and an entry in the catalogue.
 *
 * <p><b>Promises.</b>
 *
 * <ol>
 *   <li>M4 Every failure is reported: the {@link Canary} fails each hundredth seed, and exactly
 *       these seeds are reported.
 *   <li>M5 Each exhibit breaks the promise that it names, and the correct class breaks none.
 *   <li>M6 Each failing run shrinks to a file that can be replayed.
 * </ol>
 */
package dev.understudy.zoo;
