package dev.understudy.editor;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A headless browser that shows one page, and is used like a person would, through the DevTools
 * protocol. The program is {@code CHROMIUM} in the environment, or the first of the usual names on
 * the path.
 */
public final class Chromium implements AutoCloseable {
  private static final List<String> NAMES =
      List.of("chromium", "chromium-browser", "google-chrome");
  private static final String ANNOUNCEMENT = "DevTools listening on ";
  private static final int PATIENCE_SECONDS = 600;
  private static final int SHIFT = 8;
  private static final int CONTROL = 2; // the number of the Control key in the protocol

  /** JupyterLab knows its shortcuts by these numbers, and not by the names of keys. */
  private static final Map<String, Integer> KEY_CODES = Map.of("Tab", 9, "Enter", 13, "Escape", 27);

  /** Joins the parts of messages. */
  private static final class Answers implements WebSocket.Listener {
    final BlockingQueue<JsonObject> messages = new LinkedBlockingQueue<>();
    private final StringBuilder message = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence piece, boolean isLast) {
      message.append(piece);
      if (isLast) {
        messages.add(new JsonObject(message.toString()));
        message.setLength(0);
      }
      socket.request(1);
      return null;
    }
  }

  private final Process process;
  private final Answers answers = new Answers();
  private WebSocket socket;
  private String session;
  private int questions;
  private int arrivals; // at a new page
  private boolean isLoading;
  private boolean isDownloading;

  /** Starts the browser, which stores its own files in {@code folder}. */
  public Chromium(Path folder) throws Exception {
    process = new ProcessBuilder(
            program(),
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--hide-scrollbars",
            "--remote-debugging-port=0",
            "--user-data-dir=" + folder,
            "about:blank")
        .start();
    try {
      socket = HttpClient.newHttpClient()
          .newWebSocketBuilder()
          .buildAsync(URI.create(announcement()), answers)
          .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
      String target = ask("Target.createTarget", new JsonObject().put("url", "about:blank"))
          .getString("targetId");
      session = ask(
              "Target.attachToTarget",
              new JsonObject().put("targetId", target).put("flatten", true))
          .getString("sessionId");
      ask("Page.enable", new JsonObject());
    } catch (Exception failure) {
      close();
      throw failure;
    }
  }

  /** Opens a page instead of the current one, and waits until it has loaded. */
  public void open(URI page) throws Exception {
    isLoading = true;
    JsonObject answer = ask("Page.navigate", new JsonObject().put("url", page.toString()));
    if (answer.containsKey("loaderId")) { // otherwise only the fragment has changed
      awaitLoad();
    }
  }

  /** Opens a page whose script leads to another one, and waits until the browser is there. */
  void openAndBeSentOn(URI page) throws Exception {
    int before = arrivals;
    ask("Page.navigate", new JsonObject().put("url", page.toString()));
    while (arrivals < before + 2) {
      receive("the request for a page that leads to another one");
    }
  }

  /** Loads the page again, and waits for that. */
  public void reload() throws Exception {
    isLoading = true;
    ask("Page.reload", new JsonObject());
    awaitLoad();
  }

  /** Clicks a link to another page, and waits until that has loaded. */
  void follow(String selector) throws Exception {
    isLoading = true;
    click(selector);
    awaitLoad();
  }

  /** Clicks a link to a file, and waits until that is in the folder. */
  void download(String selector, Path folder) throws Exception {
    ask(
        "Browser.setDownloadBehavior",
        JsonObject.of(
            "behavior", "allow", "downloadPath", folder.toString(), "eventsEnabled", true));
    isDownloading = true;
    click(selector);
    while (isDownloading) {
      receive("the request for a file");
    }
  }

  /** A question before that may reach the old page, and is lost with it. */
  private void awaitLoad() throws Exception {
    while (isLoading) {
      receive("the request for a page");
    }
  }

  private JsonObject receive(Object question) throws Exception {
    JsonObject message = answers.messages.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    if (message == null || message.containsKey("error")) {
      throw new IOException(question + " was answered with " + message);
    }
    arrivals += message.getString("method", "").equals("Page.frameNavigated") ? 1 : 0;
    isLoading &= !message.getString("method", "").equals("Page.loadEventFired");
    isDownloading &= !(message.getString("method", "").equals("Browser.downloadProgress")
        && message.getJsonObject("params").getString("state").equals("completed"));
    if (isLoading && message.getString("method", "").equals("Page.javascriptDialogOpening")) {
      JsonObject leave = JsonObject.of( // despite unsaved changes; nobody awaits the id 0
          "id",
          0,
          "sessionId",
          session,
          "method",
          "Page.handleJavaScriptDialog",
          "params",
          JsonObject.of("accept", true));
      socket.sendText(leave.encode(), true).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
    return message;
  }

  private String announcement() throws IOException {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.startsWith(ANNOUNCEMENT)) {
        Thread reader =
            new Thread(() -> lines.lines().forEach(rest -> {}), "chromium's complaints");
        reader.setDaemon(true);
        reader.start(); // otherwise the browser blocks when the pipe is full
        return line.substring(ANNOUNCEMENT.length());
      }
    }
    throw new IOException("the browser ended before it listened");
  }

  private JsonObject ask(String method, JsonObject parameters) throws Exception {
    JsonObject question =
        new JsonObject().put("id", ++questions).put("method", method).put("params", parameters);
    if (session != null) {
      question.put("sessionId", session);
    }
    socket.sendText(question.encode(), true).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    while (true) {
      JsonObject message = receive(question);
      if (message.getInteger("id", 0) == questions) { // the others are events
        return message.getJsonObject("result");
      }
    }
  }

  /** The value of a JavaScript expression. If it is a promise, waits for its result. */
  public Object evaluate(String expression) throws Exception {
    JsonObject answer = ask(
        "Runtime.evaluate",
        new JsonObject()
            .put("expression", expression)
            .put("awaitPromise", true)
            .put("returnByValue", true));
    if (answer.containsKey("exceptionDetails")) {
      throw new IllegalStateException(expression + ": " + answer);
    }
    return answer.getJsonObject("result").getValue("value");
  }

  /** Waits until a JavaScript condition is true. */
  public void until(String condition) throws Exception {
    evaluate("new Promise((done, fail) => { const end = Date.now() + " + PATIENCE_SECONDS * 900
        + "; const look = () => (" + condition
        + ") ? done(true) : Date.now() > end ? fail(document.body.innerText) : setTimeout(look, 10);"
        + " look(); })");
  }

  /** Clicks in the middle of the first element that matches. */
  public void click(String selector) throws Exception {
    JsonObject box = new JsonObject((String) evaluate(
        "JSON.stringify(document.querySelector('" + selector + "').getBoundingClientRect())"));
    for (String type : List.of("mouseMoved", "mousePressed", "mouseReleased")) {
      ask(
          "Input.dispatchMouseEvent",
          new JsonObject()
              .put("type", type)
              .put("x", box.getDouble("x") + box.getDouble("width") / 2)
              .put("y", box.getDouble("y") + box.getDouble("height") / 2)
              .put("button", type.equals("mouseMoved") ? "none" : "left")
              .put("clickCount", 1));
    }
  }

  /** Types a text at the cursor, one key after the other. */
  public void type(String text) throws Exception {
    for (int character : text.codePoints().toArray()) {
      press(Character.toString(character), Character.toString(character), 0);
    }
  }

  /** Inserts a text at the cursor in one step, so that no editor adds brackets to it. */
  void paste(String text) throws Exception {
    ask("Input.insertText", new JsonObject().put("text", text));
  }

  /** Presses a key without a character, by its name in the DOM. */
  public void press(String key) throws Exception {
    press(key, "", 0);
  }

  /** Presses a letter or Enter together with Control. */
  public void pressWithControl(String letter) throws Exception {
    press(letter, "", CONTROL);
  }

  /** Presses a key without a character together with Shift. */
  void pressWithShift(String key) throws Exception {
    press(key, "", SHIFT);
  }

  private void press(String key, String text, int held) throws Exception {
    JsonObject event = new JsonObject().put("key", key).put("modifiers", held);
    if (KEY_CODES.containsKey(key)) {
      event.put("windowsVirtualKeyCode", KEY_CODES.get(key));
    } else if (held == CONTROL) {
      event.put("windowsVirtualKeyCode", (int) Character.toUpperCase(key.charAt(0)));
    }
    ask("Input.dispatchKeyEvent", event.copy().put("type", "keyDown").put("text", text));
    ask("Input.dispatchKeyEvent", event.put("type", "keyUp"));
  }

  /** Sets the size of the window, and the light or dark colours of the system. */
  public void show(int width, int height, String colours) throws Exception {
    ask(
        "Emulation.setDeviceMetricsOverride",
        new JsonObject()
            .put("width", width)
            .put("height", height)
            .put("deviceScaleFactor", 1)
            .put("mobile", width < 700));
    ask(
        "Emulation.setEmulatedMedia",
        new JsonObject()
            .put(
                "features",
                List.of(
                    new JsonObject().put("name", "prefers-color-scheme").put("value", colours))));
  }

  /** Sets the system's preference for reduced motion, until the next call of {@link #show}. */
  public void reduceMotion() throws Exception {
    JsonObject feature =
        new JsonObject().put("name", "prefers-reduced-motion").put("value", "reduce");
    ask("Emulation.setEmulatedMedia", new JsonObject().put("features", List.of(feature)));
  }

  /** The page as a PDF file, with one character for each byte. */
  String print() throws Exception {
    String pdf = ask("Page.printToPDF", new JsonObject()).getString("data");
    return new String(Base64.getDecoder().decode(pdf), StandardCharsets.ISO_8859_1);
  }

  /** Saves a picture of the page as a PNG file. */
  public void photograph(Path file) throws Exception {
    String png = ask("Page.captureScreenshot", new JsonObject()).getString("data");
    Files.write(file, Base64.getDecoder().decode(png));
  }

  @Override
  public void close() {
    // The browser ends first: it would start a killed child again, which writes to its folder.
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  private static String program() throws IOException {
    String named = System.getenv("CHROMIUM");
    if (named != null) {
      return named;
    }
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst()
        .map(Path::toString)
        .orElseThrow(() -> new IOException("no browser: install chromium, or set CHROMIUM"));
  }
}
