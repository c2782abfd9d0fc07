package dev.understudy.coach;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.tools.JavaCompiler.CompilationTask;

/**
 * Finds where a learner's file extends or calls a lesson class that would do the exercise's work.
 * It reads what the compiler has resolved, so a comment or an own class of that name is harmless.
 */
final class Borrowing extends TreePathScanner<Void, Void> implements TaskListener {
  private final JavacTask task;
  private final Exercise exercise;
  private final Set<String> borrowed = new TreeSet<>();
  private final Set<String> unknown = new TreeSet<>(); // lesson classes that do not exist
  private final Set<TypeElement> checked = new HashSet<>();

  private Borrowing(JavacTask task, Exercise exercise) {
    this.task = task;
    this.exercise = exercise;
  }

  /** Watches a compilation that has not started yet. */
  static Borrowing in(CompilationTask task, Exercise exercise) {
    Borrowing borrowing = new Borrowing((JavacTask) task, exercise);
    borrowing.task.addTaskListener(borrowing);
    return borrowing;
  }

  /**
   * A sentence for each lesson class that a file uses.
   *
   * @throws ExerciseException if a lesson class does not exist, so that nothing was checked for it
   */
  List<String> problems() {
    if (!unknown.isEmpty()) {
      throw new ExerciseException(exercise.folder().resolve("exercise.json") + " has " + unknown
          + " in lessonClasses, and there is no such class: give its full name, with the package");
    }
    return borrowed.stream()
        .map(use -> use + ", which does the work of this"
            + " exercise. That earns no points: write this part yourself")
        .toList();
  }

  @Override
  public void finished(TaskEvent event) {
    if (event.getKind() == TaskEvent.Kind.ANALYZE
        && JavaSource.isOfLearner(event.getSourceFile())) {
      exercise.lessonClasses().stream()
          .filter(name -> task.getElements().getTypeElement(name) == null)
          .forEach(unknown::add);
      TreePath analyzed = Trees.instance(task).getPath(event.getTypeElement());
      if (analyzed != null) {
        scan(analyzed, null);
      }
    }
  }

  /** Looks at every call. A subclass has one too: its constructor calls {@code super}. */
  @Override
  public Void scan(Tree tree, Void unused) {
    if (tree instanceof ExpressionTree
        && Trees.instance(task).getElement(new TreePath(getCurrentPath(), tree))
            instanceof ExecutableElement called) {
      check(called.getEnclosingElement());
    }
    return super.scan(tree, null);
  }

  private void check(Element owner) {
    if (owner instanceof TypeElement type && checked.add(type)) {
      String name = type.getQualifiedName().toString();
      if (exercise.lessonClasses().contains(name)) {
        String file = getCurrentPath().getCompilationUnit().getSourceFile().getName();
        borrowed.add(file + " extends or calls " + name);
      } else if (type.getKind() == ElementKind.CLASS) { // nested records and enums are only data
        check(task.getTypes().asElement(type.getSuperclass()));
        check(type.getEnclosingElement());
      }
    }
  }
}
