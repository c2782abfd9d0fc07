package dev.understudy.forms.internal;

/**
 * A part of a value that reads back as another value. It never has the content, which may be a secret.
 *
 * @param place the innermost field, as {@code User.hash}; or a type, if no field has the value
 * @param isAnnotated whether a Jackson annotation may be the cause. Then the JSON may lack the value
 */
public record Difference(String place, boolean isAnnotated) {
  /** Says what differs, and the two ways out. */
  public String advice() {
    String cause = isAnnotated
        ? "remove the Jackson annotation that hides or converts it"
        : "correct the constructor, accessor or codec that changes it (reading runs the constructor"
            + " again)";
    return place + " would read back as another value: " + cause
        + ", or, if it may differ, write TypeRules." + rule();
  }

  boolean isOfField() {
    return place.contains(".");
  }

  private String rule() {
    String[] names = place.split("\\.", 2);
    return "mayDiffer(" + names[0] + ".class"
        + (names.length > 1 ? ", \"" + names[1] + "\")" : ")");
  }
}
