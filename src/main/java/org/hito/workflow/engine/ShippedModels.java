package org.hito.workflow.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The models, tables and forms that come with Hito. */
public final class ShippedModels {

    private static final List<String> ENDINGS = List.of(".bpmn", ".dmn", ".form");
    private static final SortedMap<String, byte[]> FILES = read();

    private ShippedModels() {}

    /** A new map of contents by name, such as {@code bpmn/<module>/<file>}. */
    public static SortedMap<String, byte[]> files() {
        return new TreeMap<>(FILES);
    }

    private static SortedMap<String, byte[]> read() {
        SortedMap<String, byte[]> found = new TreeMap<>();
        try {
            for (String folder : List.of("bpmn", "forms")) {
                for (Resource resource :
                        new PathMatchingResourcePatternResolver().getResources("classpath*:" + folder + "/*/*")) {
                    String path = resource.getURL().getPath();
                    if (ENDINGS.stream().anyMatch(path::endsWith)) {
                        found.put(
                                path.substring(path.lastIndexOf("/" + folder + "/") + 1),
                                resource.getContentAsByteArray());
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }
}
