import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Loads each processor path once for all compilations in a JVM.
///
/// javac normally creates a class loader per compilation, so every module would load Error Prone
/// again and run it in the interpreter. With `-XDprocloader=SharedProcessorLoader`, javac creates
/// this loader instead, which only delegates. If javac can't find this class, the same checks run,
/// but more slowly.
public final class SharedProcessorLoader extends ClassLoader {
  private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  public SharedProcessorLoader(URL[] path, ClassLoader parent) {
    super(LOADERS.computeIfAbsent(Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
  }
}
