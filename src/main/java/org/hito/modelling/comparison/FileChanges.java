package org.hito.modelling.comparison;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.stream.Collectors;
import org.hito.workflow.validation.ModelFiles;
import org.jspecify.annotations.Nullable;

/**
 * The changes to one file, in the reader's language.
 *
 * @param title the type and name of what the file defines
 * @param changes empty if the status is {@code LAYOUT_ONLY} or {@code UNREADABLE}
 */
public record FileChanges(String file, String title, Status status, List<Change> changes) {

    /** The key of the file's title, with which the keys of its other texts begin. */
    String textPrefix() {
        return file.endsWith(".form") ? FormOutline.textKey(file) : ModelFiles.id(file);
    }

    FileChanges with(List<Change> others) {
        return new FileChanges(file, title, status, List.copyOf(others));
    }

    public enum Status {
        ADDED,
        REMOVED,
        CHANGED,
        LAYOUT_ONLY,
        UNREADABLE
    }

    /** @param element the id of the step or rule, or the key of the question */
    @Schema(name = "ElementChange")
    public record Change(Status status, String element, String title, List<Detail> details) {

        Change with(List<Detail> others) {
            return new Change(status, element, title, List.copyOf(others));
        }

        /** This change as one detail of a larger one. */
        Detail asDetail() {
            return new Detail(
                    title,
                    null,
                    details.stream().map(it -> it.label() + ": " + it.after()).collect(Collectors.joining("\n")));
        }
    }

    /** @param before null for a new element */
    @Schema(name = "ElementChangeDetail")
    public record Detail(String label, @Nullable String before, String after) {}
}
