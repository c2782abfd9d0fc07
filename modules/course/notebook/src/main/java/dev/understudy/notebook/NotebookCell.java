package dev.understudy.notebook;

import dev.understudy.notebook.internal.files.NotebookJson;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A cell of a notebook, as a view of its JSON. */
public final class NotebookCell {
  /** The tag of a cell whose outputs differ from run to run. */
  public static final String UNSTABLE = "unstable";
  /** The tag, known to Jupyter too, of a cell that must fail. */
  public static final String RAISES_EXCEPTION = "raises-exception";
  /** The tag of a cell that declares a record of an earlier cell again, on purpose. */
  static final String REDECLARES = "redeclares";
  /** The tag of a cell below a prediction that does not answer it, such as one of the reader's. */
  private static final String NO_ANSWER = "no-answer";

  private final int number;
  private final ObjectNode json;
  private final boolean followsPrediction;

  NotebookCell(int number, ObjectNode json, boolean followsPrediction) {
    this.number = number;
    this.json = json;
    this.followsPrediction = followsPrediction;
  }

  /** The number among the code cells, from 1; 0 for other cells. */
  public int number() {
    return number;
  }

  /** True for a code cell. */
  public boolean isCode() {
    return number > 0;
  }

  /** True for a Markdown cell. */
  public boolean isMarkdown() {
    return json.path("cell_type").asString("").equals("markdown");
  }

  /** The id within the notebook; "" if it has none. */
  public String id() {
    return json.path("id").asString("");
  }

  /** The text of the cell. */
  public String source() {
    return NotebookJson.text(json.path("source"));
  }

  /** True if it has this tag. */
  public boolean hasTag(String tag) {
    return tags().contains(tag);
  }

  /** The tags, in order. */
  public List<String> tags() {
    return json.at("/metadata/tags").valueStream().map(JsonNode::asString).toList();
  }

  /** Jupyter's slide type: slide, subslide, fragment, notes or skip; otherwise "-". */
  public String slideType() {
    return json.at("/metadata/slideshow/slide_type").asString("").replaceFirst("^$", "-");
  }

  /** The outputs of the last run, in order. */
  public List<CellOutput> outputs() {
    List<CellOutput> outputs = new ArrayList<>();
    json.path("outputs").forEach(output -> outputs.add(CellOutput.fromJson(output)));
    return outputs;
  }

  /** The execution number of the last run; 0 if it was never run. */
  public int executionCount() {
    return json.path("execution_count").asInt(0);
  }

  /** True if the reader is asked to predict the outputs of this cell. */
  public boolean answersPrediction() {
    return followsPrediction && !hasTag(NO_ANSWER) && !json.path("outputs").isEmpty();
  }

  /** True if Jupyter shows only the first line of the source. */
  boolean isFolded() {
    return json.at("/metadata/jupyter/source_hidden").asBoolean(false)
        && !source().isBlank();
  }

  /** True if Jupyter hides the outputs until the cell runs. */
  boolean hidesOutputs() {
    return json.at("/metadata/jupyter/outputs_hidden").asBoolean(false);
  }

  /** Sets the old field and the new one, as JupyterLab does, so that saving changes nothing. */
  void hideOutputs() {
    ObjectNode metadata = json.withObjectProperty("metadata").put("collapsed", true);
    metadata.withObjectProperty("jupyter").put("outputs_hidden", true);
  }

  /** Replaces the outputs with those of a new run: what came while it ran, and its result. */
  void setOutputs(int executionCount, List<CellOutput> meanwhile, List<CellOutput> result) {
    json.put("execution_count", executionCount);
    ArrayNode list = json.putArray("outputs");
    meanwhile.forEach(output -> list.add(NotebookJson.intermediate(output)));
    result.forEach(output -> list.add(output.toJson(executionCount)));
    json.set("source", NotebookJson.lines(source()));
  }
}
