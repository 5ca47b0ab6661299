package org.hito.workflow.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** Loads the standard BPMN models, decision tables and forms that come with Hito. */
public final class ShippedModels {

    private static final List<String> ENDINGS = List.of(".bpmn", ".dmn", ".form");
    private static final SortedMap<String, byte[]> FILES = read();
    private static final Set<String> FORMS = FILES.keySet().stream()
            .filter(it -> it.endsWith(".form"))
            .map(it -> it.substring(it.lastIndexOf('/') + 1, it.lastIndexOf('.')))
            .collect(Collectors.toSet());

    private ShippedModels() {}

    /** A new map of contents by name, such as {@code bpmn/<module>/<file>}. */
    public static SortedMap<String, byte[]> files() {
        return new TreeMap<>(FILES);
    }

    /** False for the form of a step that a chamber has added. */
    public static boolean hasForm(String id) {
        return FORMS.contains(id);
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
