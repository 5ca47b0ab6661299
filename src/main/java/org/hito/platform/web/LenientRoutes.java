package org.hito.platform.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.core.io.ClassPathResource;

/**
 * The API routes that were released before Hito rejected unknown query parameters. They ignore and report such parameters. The list
 * never grows.
 */
public final class LenientRoutes {

    /** The response header that names the ignored parameters. */
    public static final String HEADER = "Hito-Ignored-Parameters";

    private static final Set<String> ROUTES = read();

    private LenientRoutes() {}

    /** @param path the template, such as {@code /api/actors/{id}} */
    public static boolean contains(String method, String path) {
        return ROUTES.contains((method.equals("HEAD") ? "GET" : method) + " " + path);
    }

    private static Set<String> read() {
        try {
            return new ClassPathResource("META-INF/hito-lenient-routes.txt", LenientRoutes.class.getClassLoader())
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
