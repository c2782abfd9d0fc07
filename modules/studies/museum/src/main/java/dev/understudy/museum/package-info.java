/**
 * Start here: {@link Incident}, {@link GitHub2012}, {@link Redis2013}, {@link Lock2016}.
 *
 * <p><b>Problem.</b> The report of a real failure says what went wrong, but a reader cannot run it
 * again, or try whether a repair would have helped.
 *
 * <p><b>Idea.</b> Each incident is a small model that is replayed twice: first in a cluster that
 * has the mistake, and then with the same events in a cluster in which it is repaired. Both runs
 * count the harm, such as lost writes. An incident states separately what its public report says,
 * what the report's authors changed or advise, and what our model simplifies.
 *
 * <p><b>Promises.</b>
 *
 * <ul>
 *   <li>The cluster with the mistake suffers the harm with every seed that the tests play.
 *   <li>The repaired cluster suffers none of that harm with the same seeds.
 * </ul>
 *
 * <p><b>Source.</b> Each incident names its report in {@link Incident#source()}: for example
 * GitHub, "GitHub availability this week", 2012; Kingsbury, "Jepsen: Redis", 2013; Kleppmann, "How
 * to do distributed locking", 2016.
 *
 * <p><b>Left out.</b> The real software and its scale. Both clusters are our models, so the counts
 * are those of the model and not those of the report.
 */
package dev.understudy.museum;
