/**
 * Describes the types of an application as forms ({@link TypeForm}), compares the forms of two
 * releases ({@link Doubts}), and converts stored values from one form to another ({@link Evolution}).
 * It is promised to nobody, and may change.
 *
 * <h2>A worked example</h2>
 *
 * <p>The commands of an application are the cases of a sealed interface {@code Order}. It has four
 * releases, none with a number. {@code FormsExampleScenarioTest} in the module {@code raft} plays them.
 *
 * <pre>{@code
 *    cases of Order                    rule
 * A  Add(books), Lend(books)
 * B  Add(books), Borrow(books, days)   none: the author forgot it
 * C  the same as B                     upgrade(OldLend.class, Borrow.class, old -> new Borrow(old.books(), 14))
 * D  the same as B                     the same, but OldLend is now called LendV1
 * }</pre>
 *
 * <p>A <i>form</i> describes a type and its rules as text, so a release knows the types of the others
 * without their classes. A {@link FormPart} is one type in a form. {@code OldLend(books)} is the
 * <i>copy</i> of {@code Lend}, and {@code Borrow} is the <i>target</i> of the upgrade. A target lists
 * its copies in {@code olds()}.
 *
 * <h3>Is an upgrade new? {@code Doubts.isNew}</h3>
 *
 * <p>A new upgrade must take a type of the earlier release. An older one need not: it stays for data
 * that is still stored.
 *
 * <pre>
 * step     isNew   Doubts.find()
 * A to B           "Order has no case Lend"
 * A to C   true    nothing: the upgrade takes Lend
 * B to C   true    "... is new, and is for no type of the last release"
 * C to D   false   nothing
 * </pre>
 *
 * <p>A and B have no upgrade, so that of C is new. From C to D, {@code hasSameCopy} finds {@code
 * OldLend}, which has the fields of {@code LendV1}. Equal names would settle it. They differ, so two
 * more conditions must show that the copy was only renamed: D has not kept an upgrade from {@code
 * OldLend}, and C has no current type that D's upgrade takes. Both hold. {@code isShared} is false
 * here. It is for a copy such as {@code Integer}, which can serve several upgrades that only their
 * targets tell apart.
 *
 * <h3>Which doubts still stand? {@code ReleaseCheck.open}, in {@code raft}</h3>
 *
 * <p>A release with a doubt is refused, but 1.6.0 of this library ran one without a number. The <i>line</i> lists the
 * releases that all voters have run, in that order. The <i>rank</i> of a release is its place by first
 * appearance: 0 for A, 1 for B, 2 for C.
 *
 * <ul>
 *   <li>{@code open([A, B], B)}: B ranks above the release before it, so this is a step forward.
 *       {@code after} returns the doubt of A to B.
 *   <li>{@code open([A, B, C], C)}: also forward, but C changes only rules. Its {@code base}, the last
 *       release with other types, is A. {@code after} collects the doubt of B to C and the open one
 *       of B, and keeps those that A to C has too. None is left, so C starts.
 *   <li>{@code open([A, B, A], A)}: A is in the line and ranks below B, so this is a rollback. It is
 *       refused with "the newer release had this doubt: Order has no case Lend".
 * </ul>
 *
 * <h3>Which upgrade converts a case? {@code Trail.upgradeOfCase}</h3>
 *
 * <p>The cluster has run A and B, and now runs C. A client of A sends {@code Lend(2)}. {@link
 * Evolution} makes the {@link Trail} of {@code Order}: {@code before} is empty, {@code at} is A's, and
 * {@code after} holds B's. The {@code reader} is C's. {@link Conversion} asks about each case of A.
 * For {@code Lend}:
 *
 * <ol>
 *   <li>Upgrades to the interface are always candidates, but {@code Order} has none. C lacks {@code
 *       Lend} ({@code isGone}), so upgrades to the cases that A lacks ({@code isNew}) count too. That
 *       gives one candidate, from {@code OldLend} to {@code Borrow}.
 *   <li>A candidate goes if it takes raw JSON, if the writer already had it, or if it is not meant
 *       for exactly this case. {@code casesFor} decides the last: by its fields, {@code OldLend} could
 *       be a copy of {@code Add} or {@code Lend} ({@code copied}), but it is named after {@code Lend}
 *       ({@code named}). So it stays. If its name said nothing, the only {@code changed} case would
 *       be chosen, which is {@code Lend} too.
 *   <li>Among several candidates, the copy of the writer's type, or else of the next later one, would win
 *       ({@code firstOf}), and then the one named after the case. Here there is only one, and the
 *       machine gets {@code Borrow(2, 14)}.
 * </ol>
 *
 * <p>{@code Add} is not gone, so it has no candidate, and {@code Add(2)} stays as it is.
 */
package dev.understudy.forms.internal;
