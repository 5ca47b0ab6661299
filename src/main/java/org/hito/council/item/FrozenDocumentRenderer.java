package org.hito.council.item;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * Lets a module render the documents that it submitted to a council ({@link FrozenDocuments}) for use elsewhere, in the
 * same way as on its own pages.
 */
public interface FrozenDocumentRenderer {

    /**
     * @param lead a short description, or null
     * @param fragment the template fragment that renders the view
     * @param files the files that were submitted with the document
     */
    record RenderedDocument(@Nullable String lead, String fragment, Object view, List<File> files) {}

    /** @param use the purpose for which it was attached */
    record File(UUID id, String name, String use) {

        /** The files that are attached to these answers, at any depth. */
        public static Stream<File> in(List<FormValue> values) {
            return values.stream()
                    .flatMap(value -> Stream.of(
                                    value.documents().stream()
                                            .map(it -> new File(UUID.fromString(it.id()), it.name(), value.label())),
                                    in(value.inside()),
                                    value.rows().stream().flatMap(File::in))
                            .flatMap(it -> it));
        }
    }

    /**
     * Returns empty for another module's document.
     *
     * @param path the document's URL path
     */
    Optional<RenderedDocument> read(String path);
}
