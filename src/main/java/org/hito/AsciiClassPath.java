package org.hito;

import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.springframework.util.ReflectionUtils;

/**
 * Lets the jar start from a folder with accents, such as {@code Cámara}. Spring Boot's launcher leaves accents unescaped in the
 * URLs of the nested libraries. Java's XML parser cannot resolve a relative name against such a URL, so Camunda cannot read its
 * BPMN and DMN schemas. Hito therefore starts again in a class loader whose URLs are escaped.
 */
final class AsciiClassPath {

    private static final String LAUNCHER = "org.springframework.boot.loader.launch.LaunchedClassLoader";

    private AsciiClassPath() {}

    /** Runs the main method of the class in such a loader. Returns false without running it if the present loader will do. */
    static boolean relaunch(Class<?> main, String[] args) {
        try {
            Optional<ClassLoader> loader = escapedCopyOf(main.getClassLoader());
            if (loader.isPresent()) {
                Thread.currentThread().setContextClassLoader(loader.get());
                Class.forName(main.getName(), true, loader.get())
                        .getMethod("main", String[].class)
                        .invoke(null, (Object) args);
            }
            return loader.isPresent();
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowRuntimeException(e.getTargetException());
            return true;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Hito cannot start from a folder whose name has accents", e);
        }
    }

    /** The launcher's classes exist only in the jar, so the copy is created by reflection. */
    private static Optional<ClassLoader> escapedCopyOf(ClassLoader loader) throws ReflectiveOperationException {
        if (!(loader instanceof URLClassLoader launcher)
                || !loader.getClass().getName().equals(LAUNCHER)
                || Arrays.stream(launcher.getURLs()).allMatch(AsciiClassPath::isAscii)) {
            return Optional.empty();
        }
        URL[] escaped =
                Arrays.stream(launcher.getURLs()).map(AsciiClassPath::escaped).toArray(URL[]::new);
        boolean exploded = false;
        return Optional.of(loader.getClass()
                .getConstructor(boolean.class, URL[].class, ClassLoader.class)
                .newInstance(exploded, escaped, loader.getParent()));
    }

    private static boolean isAscii(URL url) {
        return url.toString().chars().allMatch(it -> it < 128);
    }

    /** {@link URI#toASCIIString} would also compose an accent that is stored apart from its letter, and so name another folder. */
    static URL escaped(URL url) {
        StringBuilder text = new StringBuilder();
        for (byte it : url.toString().getBytes(StandardCharsets.UTF_8)) {
            text.append(it < 0 ? "%%%02X".formatted(it) : String.valueOf((char) it));
        }
        try {
            return new URL(url, text.toString());
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
