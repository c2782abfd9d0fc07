package dev.understudy.sockets.internal.process;

import io.vertx.core.Future;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.FileSystem;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.spi.file.FileResolver;
import java.io.File;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The real files and the resources of the class path, for reading. All nodes and all seeds see the
 * same files, so a write would reach other nodes and later runs.
 */
public final class ReadOnlyFiles {
  private static final List<String> READS =
      List.of("exists", "props", "lprops", "fsProps", "readFile", "readSymlink");

  /** Vert.x Web creates this folder for every form, even for one without a file. */
  private static final String UPLOADS = "file-uploads";

  private static final long COPIED_AT_MILLIS =
      Instant.parse("2025-01-01T00:00:00Z").toEpochMilli();

  /** Vert.x copies resources into a temporary folder, which it deletes when the JVM ends. */
  private static final class Resources {
    static final FileResolver RESOLVER = FileResolver.fileResolver(
        new FileSystemOptions().setClassPathResolvingEnabled(true).setFileCachingEnabled(true));
  }

  private ReadOnlyFiles() {}

  /** The file with this name, or else a copy of the resource. */
  public static File resolve(String name) {
    File file = Resources.RESOLVER.resolve(name);
    if (!new File(name).exists()) {
      file.setLastModified(COPIED_AT_MILLIS); // or Last-Modified would differ from JVM to JVM
    }
    return file;
  }

  /** Wraps a file system. */
  public static FileSystem of(FileSystem files) {
    return proxy(FileSystem.class, (proxy, method, arguments) -> {
      String operation = method.getName().replace("Blocking", "");
      if (operation.equals("exists") && arguments[0].equals(UPLOADS)) {
        return method.getReturnType() == Future.class ? Future.succeededFuture(true) : true;
      } else if (READS.contains(operation) || method.getDeclaringClass() == Object.class) {
        return call(files, method, arguments);
      } else if (operation.equals("readDir")) {
        return sorted(call(files, method, arguments));
      } else if (operation.equals("open") && canRead(files, arguments)) {
        OpenOptions reading = new OpenOptions().setWrite(false).setCreate(false);
        return withoutWrites(call(files, method, arguments[0], reading), arguments[0]);
      }
      return refuse(method, arguments[0]);
    });
  }

  /** The default options allow writing, and much code that only reads leaves them at that. */
  private static boolean canRead(FileSystem files, Object[] arguments) {
    OpenOptions options = (OpenOptions) arguments[1];
    if (options.isDeleteOnClose()) {
      return false;
    }
    boolean changesFile =
        options.isTruncateExisting() || options.isCreateNew() || options.isAppend();
    return !options.isWrite()
        || (options.isRead() && !changesFile && files.existsBlocking((String) arguments[0]));
  }

  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private static Object withoutWrites(Object opened, Object path) {
    if (opened instanceof Future<?> later) {
      return later.map(file -> withoutWrites(file, path));
    }
    return proxy(AsyncFile.class, (proxy, method, arguments) -> {
      if (arguments != null && List.of("write", "end").contains(method.getName())) {
        return refuse(method, path);
      }
      Object result = call(opened, method, arguments);
      return result == opened ? proxy : result;
    });
  }

  /** The order of a real folder differs from machine to machine. */
  private static Object sorted(Object names) {
    return names instanceof Future<?> later
        ? later.map(ReadOnlyFiles::sorted)
        : new ArrayList<>(((List<?>) names).stream().sorted().toList());
  }

  private static Future<?> refuse(Method method, Object path) {
    UnsupportedOperationException refusal = SimulatedJvm.noted(
        new UnsupportedOperationException("a simulated world only reads files, and refuses "
            + method.getName() + " of '" + path + "': hand the verticle a store that the test can"
            + " replace, or test this part on an ordinary Vertx"));
    if (method.getReturnType() != Future.class) {
      throw refusal;
    }
    return Future.failedFuture(refusal);
  }

  private static Object call(Object target, Method method, Object... arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
